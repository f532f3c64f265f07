import type { DifferenceView } from '@/bridge/api.gen';
import { fieldLabel } from '@/lib/i18n';
import { formatDate, formatDateTime } from '@/lib/time';
import { diffWords } from '@/lib/wordDiff';
import { storedDateToInstant } from '@/lib/dateOnly';
import { useLanguage, useText } from '@/state/language';
import classes from './property.module.css';
import merge from './textMerge.module.css';

/** Shows a word-level diff between the earlier and the current value of each field. */
export function FieldDiff({ changed }: { changed: readonly DifferenceView[] }) {
  const t = useText();
  const language = useLanguage();
  const format = (value: string, day = false) => {
    if (day && value !== '') return formatDate(storedDateToInstant(new Date(value)), language);
    if (/^\d{4}-\d\d-\d\dT[\d:]+Z$/.test(value)) return formatDateTime(new Date(value), language);
    return value === 'true' ? t.common.yes : value === 'false' ? t.common.no : t.term(value);
  };
  return changed.map((difference, i) => (
    <div key={i} className={classes.held}>
      <div className={classes.heldMeta}>{fieldLabel(t, difference.label)}</div>
      <div className={classes.parkedText}>
        {diffWords(format(difference.then, difference.day), format(difference.now, difference.day)).map((segment, n) =>
          segment.op === '+' ? (
            <ins key={n} className={merge.added}>
              {segment.text}
            </ins>
          ) : segment.op === '-' ? (
            <del key={n} className={merge.removed}>
              {segment.text}
            </del>
          ) : (
            <span key={n}>{segment.text}</span>
          ),
        )}
      </div>
    </div>
  ));
}
