import { IconAlertTriangle, IconTool } from '@tabler/icons-react';
import type { ImpactNode } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { ToneBadge } from '@/ui/badges';

/** Returns the badge tone for a node's open work: "bad" for an incident or problem, which the server lists first, or else "busy". */
export function openWorkTone({ work: [first] }: ImpactNode): 'bad' | 'busy' {
  return first?.kind === 'incident' || first?.kind === 'problem' ? 'bad' : 'busy';
}

/** Shows the number of open records for an asset or service. */
export function OpenWorkBadge({ node }: { node: ImpactNode }) {
  const t = useText();
  const tone = openWorkTone(node);
  return (
    <ToneBadge
      tone={tone}
      icon={tone === 'bad' ? IconAlertTriangle : IconTool}
      label={t.impact.openWork({ count: node.workCount })}
    />
  );
}
