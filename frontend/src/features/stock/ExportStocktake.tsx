import { api } from '@/bridge/api';
import { useText } from '@/state/language';
import { ExportReport } from '@/entities/reports/ExportReport';

/** Exports the results of a stock-take as a spreadsheet. */
export function ExportStocktake({ id, location }: { id: string; location: string }) {
  const { missing, elsewhere, retired, unknown, onLoan, found, exportHeadings } = useText().stock;
  const headings = Object.values(exportHeadings);
  const exportTranslations = [
    `Missing=${missing}`,
    `Wrong location=${elsewhere}`,
    `Retired but found=${retired}`,
    `Unknown codes=${unknown}`,
    `On loan=${onLoan}`,
    `Found at the correct location=${found}`,
  ];
  return (
    <ExportReport
      title={location}
      address={(format) => api.stocktakeExportUrl(id, { format, headings, words: exportTranslations })}
    />
  );
}
