import type { ProposedValue } from '@/bridge/api.gen';
import { storedDateToInstant } from '@/lib/dateOnly';
import { fieldLabel } from '@/lib/i18n';
import { formatDate, formatDateTime } from '@/lib/time';
import { useLanguage, useText } from '@/state/language';
import classes from './property.module.css';

/** Every field that a parked edit would change, with its current and its proposed value. */
export function ProposedValues({ values }: { values: readonly ProposedValue[] }) {
  const t = useText();
  const language = useLanguage();
  const formatValue = (one: ProposedValue, value: string) => {
    if (one.type === 'instant')
      return one.day === true
        ? formatDate(storedDateToInstant(new Date(value)), language)
        : formatDateTime(new Date(value), language);
    if (one.type === 'money') return Number(value).toLocaleString(language, { minimumFractionDigits: 2 });
    if (one.type === 'flag' || one.field === 'votes')
      return value === 'true' ? t.common.yes : value === 'false' ? t.common.no : value;
    return one.type === 'choice' ? t.common.word(value) : value;
  };
  const line = (one: ProposedValue, caption: string, words: string[] | null) => (
    <div className={classes.parkedText}>
      <span className={classes.heldMeta}>{caption}: </span>
      <span>{words?.length ? words.map((value) => formatValue(one, value)).join(', ') : t.waiting.noValue}</span>
    </div>
  );
  return values.map((one, i) => (
    <div key={i} className={classes.held}>
      <div className={classes.heldMeta}>
        {one.record !== undefined && `${one.record.number ?? one.record.title} · `}
        {fieldLabel(t, one.field, one.label)}
      </div>
      {one.effect !== 'add' && line(one, t.waiting.currentValue, one.current)}
      {one.effect === 'erase' ? (
        <strong>{t.waiting.erasesValue}</strong>
      ) : (
        line(one, t.waiting.proposedValue, one.proposed)
      )}
    </div>
  ));
}
