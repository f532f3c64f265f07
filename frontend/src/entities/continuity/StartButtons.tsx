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

/** Buttons to activate or exercise a plan. There is no confirmation, because a mistaken event can be cancelled. */
export function ActivatePlanButtons({ plan, major, keyboard = false }: ActivatePlanButtonsProps) {
  const t = useText();
  const start = useCreateAndOpen((occasion: Occasion) => continuityApi.start(plan, { occasion, major }));
  const may = useKind('continuity_event').detail?.may.create === true;
  const offered = occasions
    .filter(({ occasion }) => may && (major === undefined || occasion === 'real'))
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
      {offered.map((one) => (
        <Button
          key={one.occasion}
          variant={one.occasion === 'real' ? 'filled' : 'default'}
          rightSection={keyboard && <Kbd aria-hidden>{one.keys}</Kbd>}
          onClick={one.run}
        >
          {one.label}
        </Button>
      ))}
    </Group>
  );
}
