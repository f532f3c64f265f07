import { IconAlertTriangle, IconCheck, IconCircleX, IconMinus } from '@tabler/icons-react';
import { ToneBadge } from '@/ui/badges';

const lights = {
  green: { tone: 'good', icon: IconCheck },
  amber: { tone: 'risk', icon: IconAlertTriangle },
  red: { tone: 'bad', icon: IconCircleX },
  none: { tone: 'idle', icon: IconMinus },
} as const;

/** A red, amber or green status, shown by colour, icon and label. */
export function StatusLight({ status, label }: { status: keyof typeof lights; label: string }) {
  return <ToneBadge {...lights[status]} label={label} />;
}
