import type { ClashView } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { numberOf, RecordLink } from '@/records/links';

/** Why a change gets in the way, with the way to the other one. */
export function ClashLine({ clash }: { clash: ClashView }) {
  const t = useText();
  const words = t.changes.reason(clash.kind, {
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
      {words}
      {clash.blocks && ` ${t.changes.blocks}`}
    </>
  );
}
