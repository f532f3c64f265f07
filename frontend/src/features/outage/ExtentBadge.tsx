import { IconAlertTriangle, IconCheck, IconCircleX, IconTool } from '@tabler/icons-react';
import { useText } from '@/state/language';
import { ToneBadge } from '@/ui/badges';

const extentBadges = {
  works: { tone: 'good', icon: IconCheck },
  impaired: { tone: 'risk', icon: IconAlertTriangle },
  maintenance: { tone: 'busy', icon: IconTool },
  down: { tone: 'bad', icon: IconCircleX },
} as const;

/** Shows how severely an outage affects a service, as a coloured badge. */
export function ExtentBadge({ extent }: { extent: keyof typeof extentBadges }) {
  const t = useText();
  return <ToneBadge {...extentBadges[extent]} label={t.serviceStatus.extents[extent]} />;
}
