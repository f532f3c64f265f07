import {
  IconCircleCheck,
  IconCircleX,
  IconHelpCircle,
  IconHistory,
  IconHourglass,
  type Icon,
} from '@tabler/icons-react';
import type { DirectContact, OutageReadiness } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { ToneBadge } from '@/ui/badges';
import type { Tone } from '@/ui/tokens';

type State = DirectContact['state'];

const styles: Record<Exclude<State, 'unused'>, [Tone, Icon]> = {
  ok: ['good', IconCircleCheck],
  last_known: ['risk', IconHistory],
  failed: ['bad', IconCircleX],
  unknown: ['risk', IconHelpCircle],
};

/** Shows one measured fact. */
export function FactBadge({ state, label }: { state: State; label: string }) {
  if (state === 'unused') return <span className="muted">{label}</span>;
  const [tone, icon] = styles[state];
  return <ToneBadge tone={tone} icon={icon} label={label} />;
}

/** Says whether a plan is ready, or how many gaps it has. */
export function ReadinessBadge({ readiness: { state, gaps } }: { readiness: OutageReadiness }) {
  const t = useText().outageReadiness;
  if (state === 'checking') return <ToneBadge tone="busy" icon={IconHourglass} label={t.checking} filled />;
  if (state === 'ready') return <ToneBadge tone="good" icon={IconCircleCheck} label={t.ready} filled />;
  return <ToneBadge tone="bad" icon={IconCircleX} label={t.notReady({ count: gaps.length })} filled />;
}
