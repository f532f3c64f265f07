import type { ScheduleConflict } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { numberOf, RecordLink } from '@/records/links';

/** Describes one schedule conflict, with a link to the other change if there is one. */
export function ConflictLine({ clash }: { clash: ScheduleConflict }) {
  const t = useText();
  const reason = t.changes.reason(clash.kind, {
    minutes: clash.minutes,
    asset: clash.asset?.title ?? '',
    touches: clash.touches?.title ?? '',
    label: clash.label ?? '',
  });
  return (
    <>
      {clash.other !== null && (
        <>
          <RecordLink record={clash.other}>
            {numberOf(clash.other)} {clash.other.title}
          </RecordLink>
          {': '}
        </>
      )}
      {reason}
      {clash.blocks && ` ${t.changes.blocks}`}
    </>
  );
}
