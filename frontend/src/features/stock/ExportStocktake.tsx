import { api } from '@/bridge/api';
import { useText } from '@/state/language';
import { SaveFigures } from '@/entities/reports/ExportReport';

/** Saves all that a stock-take found for a spreadsheet. */
export function SaveStocktake({ id, place }: { id: string; place: string }) {
  const { missing, elsewhere, retired, unknown, onLoan, found, takeHeadings } = useText().stock;
  const headings = Object.values(takeHeadings);
  const words = [
    `Missing=${missing}`,
    `Elsewhere=${elsewhere}`,
    `Retired=${retired}`,
    `Unknown=${unknown}`,
    `On loan=${onLoan}`,
    `Found=${found}`,
  ];
  return <SaveFigures title={place} address={(format) => api.stocktakeExportUrl(id, { format, headings, words })} />;
}
