import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { formatAmount } from '@/lib/money';
import { useFieldLabelByName } from '@/records/kinds';
import { useLanguage, useText } from '@/state/language';
import type { SectionProps } from '@/records/feature';
import { type MetricSummaryItem, MetricSummary } from '@/entities/reports/MetricSummary';
import { Table } from '@/ui/Table';

/**
 * Shows an asset's book value and its depreciation per fiscal year, or else names the fields that are missing for the
 * calculation.
 */
export function BookValue({ record }: SectionProps) {
  const t = useText();
  const language = useLanguage();
  const labelByName = useFieldLabelByName();
  const { data } = useQuery(queries.assetValue(record.id));
  if (data === undefined) return null;
  const c = t.contracts;
  const amount = (cents: number) => formatAmount(cents, language, data.currency);
  const lacking = new Set(data.price === 0 ? ['price', ...data.lacking] : data.lacking);
  if (lacking.size > 0)
    return <p className="muted">{c.bookValueMissing({ fields: [...lacking].map(labelByName).join(', ') })}</p>;
  const metrics: MetricSummaryItem[] = [
    { label: data.left === undefined ? c.currentBookValue : c.valueAtDisposal, value: amount(data.value) },
    { label: c.price, value: amount(data.price), hint: c.depreciatedOver({ months: data.months }) },
  ];
  if (data.soldFor !== undefined) metrics.push({ label: c.soldFor, value: amount(data.soldFor) });
  if (data.gain !== undefined && data.gain !== 0)
    metrics.push({ label: data.gain > 0 ? c.gain : c.loss, value: amount(Math.abs(data.gain)), bad: data.gain < 0 });
  return (
    <>
      <MetricSummary metrics={metrics} />
      <Table
        scrollable
        label={c.bookValue}
        columns={[
          { label: c.year },
          { label: c.openingValue, numeric: true },
          { label: c.additions, numeric: true },
          { label: c.depreciation, numeric: true },
          { label: c.disposals, numeric: true },
          { label: c.closingValue, numeric: true },
        ]}
        rows={data.years.map((year) => ({
          key: year.first,
          cells: [
            year.year,
            ...[year.opening, year.additions, year.writtenOff, year.disposals, year.after].map(amount),
          ],
        }))}
      />
    </>
  );
}
