import type { ImportDifference, ImportPlan } from '@/bridge/api.gen';
import { fieldLabel } from '@/lib/i18n';
import { dateOrTime } from '@/lib/time';
import { useLanguage, useText } from '@/state/language';
import { RecordLink } from '@/records/links';
import classes from './exchange.module.css';

/** Which records an import changes, from what to what, and before them where what people wrote stays. */
export function PlanDifferences({ plan }: { plan: ImportPlan }) {
  const t = useText();
  const language = useLanguage();
  const differences = [...(plan.differences ?? [])].sort((a, b) => Number(b.kept) - Number(a.kept));
  if (differences.length === 0) return null;
  const more = (plan.differenceCount ?? 0) - differences.length;
  const inWords = ({ type }: ImportDifference, value: string) => {
    if (value === '') return '–';
    if (type === 'instant') return dateOrTime(new Date(value), language);
    if (type === 'flag') return value === 'true' ? t.common.yes : t.common.no;
    return type === 'choice' ? t.common.word(value) : value;
  };
  return (
    <div>
      <h4>{t.exchange.differences}</h4>
      <div className={classes.errorRows}>
        <table aria-label={t.exchange.differences} className={classes.differences}>
          <thead>
            <tr>
              {Object.values(t.exchange.differenceHeadings).map((heading) => (
                <th key={heading} scope="col">
                  {heading}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {differences.map((one, i) => (
              <tr key={i}>
                <td>
                  <RecordLink record={one.record} />
                </td>
                <td>{fieldLabel(t, one.field, one.label)}</td>
                <td>
                  {inWords(one, one.here)} {one.kept && <b>({t.exchange.stays})</b>}
                </td>
                <td>{inWords(one, one.there)}</td>
              </tr>
            ))}
          </tbody>
        </table>
        {more > 0 && <p className="muted">{t.impact.more(more)}</p>}
      </div>
    </div>
  );
}
