import { IconAlertTriangle, IconTool } from '@tabler/icons-react';
import type { ImpactNode } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { Mark } from '@/ui/badges';

/** Returns "bad" if there is an open incident or problem. The server lists those first. */
export function toneOfWork({ work: [first] }: ImpactNode): 'bad' | 'busy' {
  return first?.kind === 'incident' || first?.kind === 'problem' ? 'bad' : 'busy';
}

/** Shows the number of open records for an asset or service. */
export function WorkMark({ node }: { node: ImpactNode }) {
  const t = useText();
  const tone = toneOfWork(node);
  return (
    <Mark tone={tone} icon={tone === 'bad' ? IconAlertTriangle : IconTool} label={t.impact.openWork(node.workCount)} />
  );
}
