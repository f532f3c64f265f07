import {
  IconArrowsExchange,
  IconCheck,
  IconCircle,
  IconCircleHalf2,
  IconClock,
  IconGitMerge,
  IconHourglass,
  IconMinus,
} from '@tabler/icons-react';
import type { RecoveryStep } from '@/bridge/api.gen';
import { formatDurationMinutes } from '@/lib/time';
import { useText } from '@/state/language';
import { ToneBadge } from '@/ui/badges';

const statusBadges = {
  waiting: { tone: 'idle', icon: IconHourglass },
  ready: { tone: 'accent', icon: IconCircle },
  begun: { tone: 'busy', icon: IconCircleHalf2 },
  done: { tone: 'good', icon: IconCheck },
  left_out: { tone: 'idle', icon: IconMinus },
} as const;

/** Shows a step's status and any warnings: late, passed to the deputy, or decided differently by several people. */
export function StepBadges({
  step,
}: {
  step: Pick<RecoveryStep, 'standing' | 'toDeputy' | 'given'> & { late?: number };
}) {
  const t = useText();
  return (
    <>
      <ToneBadge {...statusBadges[step.standing]} label={t.plans.stepStatuses[step.standing]} />
      {step.late !== undefined && step.late > 0 && (
        <ToneBadge
          tone="bad"
          icon={IconClock}
          label={t.plans.lateBy({ duration: formatDurationMinutes(t, step.late) })}
        />
      )}
      {step.toDeputy && <ToneBadge tone="risk" icon={IconArrowsExchange} label={t.plans.toDeputy} wrap />}
      {step.given.length > 1 && <ToneBadge tone="risk" icon={IconGitMerge} label={t.plans.disputed} wrap />}
    </>
  );
}
