import type { ImportDifference, ImportPlan } from '@/bridge/api.gen';
import { fieldLabel } from '@/lib/i18n';
import { formatDateOrTime } from '@/lib/time';
import { useLanguage, useText } from '@/state/language';
import { RecordLink } from '@/records/links';
import { Table } from '@/ui/Table';
import classes from './exchange.module.css';

/** Lists the field values that an import would change. Fields in which a manual edit is kept come first. */
export function PlanDifferences({ plan }: { plan: ImportPlan }) {
  const t = useText();
  const language = useLanguage();
  const differences = [...(plan.differences ?? [])].sort((a, b) => Number(b.kept) - Number(a.kept));
  if (differences.length === 0) return null;
  const omittedCount = (plan.differenceCount ?? 0) - differences.length;
  const formatValue = ({ type }: ImportDifference, value: string) => {
    if (value === '') return '–';
    if (type === 'instant') return formatDateOrTime(new Date(value), language);
    if (type === 'flag') return value === 'true' ? t.common.yes : t.common.no;
    return type === 'choice' ? t.term(value) : value;
  };
  return (
    <div>
      <h3>{t.importExport.differences}</h3>
      <div className={classes.errorRows}>
        <Table
          label={t.importExport.differences}
          className={classes.differences}
          variant="plain"
          columns={Object.values(t.importExport.differenceHeadings).map((heading) => ({ label: heading }))}
          rows={differences.map((difference, i) => ({
            key: String(i),
            cells: [
              <RecordLink record={difference.record} />,
              fieldLabel(t, difference.label),
              <>
                {formatValue(difference, difference.here)} {difference.kept && <b>({t.importExport.valueKept})</b>}
              </>,
              formatValue(difference, difference.there),
            ],
          }))}
        />
        {omittedCount > 0 && <p className="muted">{t.impact.more({ count: omittedCount })}</p>}
      </div>
    </div>
  );
}
