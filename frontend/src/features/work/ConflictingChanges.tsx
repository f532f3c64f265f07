import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { numberOf, RecordLink } from '@/records/links';
import { Section } from '@/ui/page';
import classes from './work.module.css';

/** Lists the user's changes that have schedule conflicts, which may not have been visible when they were planned. */
export function ConflictingChanges() {
  const t = useText();
  const changes = useQuery(queries.conflictingChanges()).data ?? [];
  if (changes.length === 0) return null;
  return (
    <Section title={t.changes.yourConflicts} hint={t.changes.yourConflictsHint}>
      <ul className={classes.lines} aria-label={t.changes.yourConflicts}>
        {changes.map(({ change, clashes }) => (
          <li key={change.id} className={classes.approval}>
            <span className="num muted">{numberOf(change)}</span>
            <RecordLink record={change} className={classes.decisionTitle ?? ''} />
            <span className="muted">{t.changes.conflictCount({ count: clashes.length })}</span>
          </li>
        ))}
      </ul>
    </Section>
  );
}
