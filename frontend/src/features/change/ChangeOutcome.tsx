import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { formatDateOrTime } from '@/lib/time';
import { useLanguage, useText } from '@/state/language';
import type { SectionProps } from '@/records/feature';
import { Section } from '@/ui/page';
import { SuggestedCauses } from '@/records/page/Causes';

/** Shows a change's review deadline and how many incidents it caused, and offers to link the incidents that it may have caused. */
export function ChangeOutcome({ record }: SectionProps) {
  const t = useText();
  const language = useLanguage();
  const { data } = useQuery(queries.changeOutcome(record.id));
  if (data === undefined) return null;
  return (
    <>
      {data.reviewBy !== undefined && (
        <strong>{t.changes.reviewBy({ date: formatDateOrTime(new Date(data.reviewBy), language) })}</strong>
      )}
      {data.caused > 0 && <div>{t.changes.caused({ count: data.caused })}</div>}
      {data.suspects.length > 0 && (
        <Section title={t.changes.suspects} hint={t.changes.suspectsHint}>
          <SuggestedCauses id={record.id} linkType="causes" proposed={data.suspects} />
          {data.more > 0 && <span className="muted">{t.changes.moreSuspects({ count: data.more })}</span>}
        </Section>
      )}
    </>
  );
}
