import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { Causes } from '@/records/page/Causes';

const shownMax = 5;

/** What was changed on a ticket's service or devices in the days before it was reported. */
export function RecentChanges({ id }: { id: string }) {
  const t = useText();
  const changes = useQuery(queries.recentChanges(id)).data?.changes ?? [];
  if (changes.length === 0) return null;
  return (
    <section aria-label={t.changes.recent}>
      <span className="muted">{t.changes.recent}</span>
      <Causes id={id} as="caused_by" proposed={changes.slice(0, shownMax)} />
    </section>
  );
}
