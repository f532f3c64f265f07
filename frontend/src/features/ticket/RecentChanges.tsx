import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { SuggestedCauses } from '@/records/page/Causes';

const maxShown = 5;

/** Suggests up to five changes made to a ticket's service or assets shortly before it was reported. Each can be linked as its cause. */
export function RecentChanges({ id }: { id: string }) {
  const t = useText();
  const changes = useQuery(queries.recentChanges(id)).data?.changes ?? [];
  if (changes.length === 0) return null;
  return (
    <section aria-label={t.changes.recent}>
      <span className="muted">{t.changes.recent}</span>
      <SuggestedCauses id={id} linkType="caused_by" proposed={changes.slice(0, maxShown)} />
    </section>
  );
}
