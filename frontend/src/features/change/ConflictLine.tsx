import type { ScheduleConflict } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { numberOf, RecordLink } from '@/records/links';

/** Describes one schedule conflict, with a link to the other change if there is one. */
export function ConflictLine({ conflict }: { conflict: ScheduleConflict }) {
  const t = useText();
  const reason = t.changes.conflictReasons[conflict.kind]({
    duration:
      conflict.minutes >= 120
        ? t.durations.hours({ count: Math.round(conflict.minutes / 60) })
        : t.durations.minutes({ count: conflict.minutes }),
    asset: conflict.asset?.title ?? '',
    relatedAsset: conflict.touches?.title ?? '',
    period: conflict.label ?? '',
  });
  return (
    <>
      {conflict.other !== null && (
        <>
          <RecordLink record={conflict.other}>
            {numberOf(conflict.other)} {conflict.other.title}
          </RecordLink>
          {': '}
        </>
      )}
      {reason}
      {conflict.blocks && ` ${t.changes.blocks}`}
    </>
  );
}
