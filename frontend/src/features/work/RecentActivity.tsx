import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { ActivityLine } from '@/records/page/History';
import { useText } from '@/state/language';
import { Section } from '@/ui/page';
import { Empty, Loaded } from '@/ui/states';
import { groupActivity } from './activityGroups';
import classes from './work.module.css';
import { maxShown } from './workQueries';

/** Edits that are nobody's work: the starter pack's records, the alert log, and marking a mention as read. */
const bookkeepingActions: ReadonlySet<string> = new Set(['starter', 'alert_log', 'seen']);

/** Lists the latest edits to all records, except bookkeeping, the automation log and the cluster's own record. */
export function RecentActivity() {
  const t = useText();
  const recent = useQuery(queries.recentActivity());
  return (
    <Section title={t.tickets.work.recent}>
      <Loaded query={recent} lines={5}>
        {({ changes }) => {
          const work = groupActivity(
            (changes ?? []).filter(
              (row) =>
                !bookkeepingActions.has(row.action) && row.field !== 'automation' && row.record.kind !== 'cluster',
            ),
          );
          return work.length === 0 ? (
            <Empty compact title={t.tickets.work.noRecent} />
          ) : (
            <ul className={classes.recent}>
              {work.slice(0, maxShown).map((rows, i) => (
                <ActivityLine key={`${rows[0]?.edit ?? ''}-${String(i)}`} rows={rows} />
              ))}
            </ul>
          );
        }}
      </Loaded>
    </Section>
  );
}
