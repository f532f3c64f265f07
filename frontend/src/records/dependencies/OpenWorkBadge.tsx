import { IconAlertTriangle, IconTool } from '@tabler/icons-react';
import type { ImpactNode } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { Mark } from '@/ui/badges';

/** Red is for what is broken; the program names that first. */
export function toneOfWork({ work: [first] }: ImpactNode): 'bad' | 'busy' {
  return first?.kind === 'incident' || first?.kind === 'problem' ? 'bad' : 'busy';
}

/** How much is open about an asset or a service. */
export function WorkMark({ node }: { node: ImpactNode }) {
  const t = useText();
  const tone = toneOfWork(node);
  return (
    <Mark tone={tone} icon={tone === 'bad' ? IconAlertTriangle : IconTool} label={t.impact.openWork(node.workCount)} />
  );
}
