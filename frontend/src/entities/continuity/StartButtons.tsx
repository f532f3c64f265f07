import { Button, Group, Kbd } from '@mantine/core';
import type { Occasion } from '@/bridge/continuity';
import { continuityApi } from '@/bridge/continuity';
import { useText } from '@/state/language';
import { useShortcuts } from '@/state/shortcuts';
import { useKind } from '@/records/kinds';
import { useCreateAndOpen } from './useCreateAndOpen';

const occasions = [
  { occasion: 'exercise', key: 'x' },
  { occasion: 'real', key: '!' },
] as const;

interface ActivatePlanButtonsProps {
  plan: string;
  /** the major incident that the plan is activated for, which rules out an exercise */
  major?: string | undefined;
  keyboard?: boolean;
}

/**
 * Buttons to activate or exercise a plan, which create a continuity event and open it. There is no confirmation, because a mistaken event
 * can be cancelled. With `keyboard`, the keys ! and x do the same.
 */
export function ActivatePlanButtons({ plan, major, keyboard = false }: ActivatePlanButtonsProps) {
  const t = useText();
  const start = useCreateAndOpen((occasion: Occasion) => continuityApi.start(plan, { occasion, major }));
  const mayStart = useKind('continuity_event').detail?.may.create === true;
  const offered = occasions
    .filter(({ occasion }) => mayStart && (major === undefined || occasion === 'real'))
    .map(({ occasion, key }) => ({
      occasion,
      keys: key,
      label: t.continuity.start[occasion],
      group: 'ticket' as const,
      run: () => {
        start(occasion);
      },
    }));
  useShortcuts(keyboard ? offered : []);
  return (
    <Group gap="xs">
      {offered.map((action) => (
        <Button
          key={action.occasion}
          variant={action.occasion === 'real' ? 'filled' : 'default'}
          rightSection={keyboard && <Kbd aria-hidden>{action.keys}</Kbd>}
          onClick={action.run}
        >
          {action.label}
        </Button>
      ))}
    </Group>
  );
}
