import type { ImpactNode, ImpactView } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { WorkMark } from '@/records/dependencies/OpenWorkBadge';
import { numberOf, RecordLink } from '@/records/links';
import { Mark } from '@/ui/badges';
import { Picture } from '@/records/RecordIcon';
import { IconRefreshAlert } from '@tabler/icons-react';
import { useSort } from './ImpactGraph';
import classes from './impact.module.css';

interface Leaf {
  node: ImpactNode;
  as: string;
  /** what stands elsewhere already is not told again */
  again: 'circle' | 'above' | null;
  below: Leaf[];
}

/** Below each record what was reached from it, each once. */
export function treeOf(graph: ImpactView): Leaf[] {
  const nodes = new Map(graph.nodes.map((node) => [node.record.id, node]));
  const told = new Set<string>();
  const below = (id: string): Leaf[] => {
    told.add(id);
    return graph.edges
      .filter((edge) => edge.from === id)
      .flatMap((edge) => {
        const node = nodes.get(edge.to);
        if (node === undefined) return [];
        const again = edge.circle ? ('circle' as const) : told.has(edge.to) ? ('above' as const) : null;
        return [{ node, as: edge.as, again, below: again === null ? below(edge.to) : [] }];
      });
  };
  return graph.nodes
    .filter((node) => node.steps === 0)
    .map((node) => ({ node, as: '', again: null, below: below(node.record.id) }));
}

/** The graph in words: for whoever does not see it, and for the keyboard. */
export function ImpactList({ graph, label }: { graph: ImpactView; label: string }) {
  return (
    <div className={classes.list}>
      <Leaves leaves={treeOf(graph)} label={label} />
    </div>
  );
}

function Leaves({ leaves, label }: { leaves: readonly Leaf[]; label?: string }) {
  return (
    <ul {...(label === undefined ? {} : { 'aria-label': label })}>
      {leaves.map((leaf, i) => (
        <li key={`${leaf.node.record.id} ${String(i)}`}>
          <Line leaf={leaf} />
          {leaf.below.length > 0 && <Leaves leaves={leaf.below} />}
        </li>
      ))}
    </ul>
  );
}

function Line({ leaf: { node, as, again } }: { leaf: Leaf }) {
  const t = useText();
  const sort = useSort();
  const meanings = t.links.meanings as Record<string, string>;
  return (
    <div className={classes.leaf}>
      {as !== '' && <span className="faint">{meanings[as] ?? as.replaceAll('_', ' ')}</span>}
      <Picture name={node.record.icon} kind={node.record.kind} size={15} />
      <RecordLink record={node.record} />
      <span className="muted">
        {sort(node)} · <span className="num">{numberOf(node.record)}</span>
      </span>
      {node.loose && <span className="faint">{t.impact.loose}</span>}
      {again === 'above' && <span className="faint">({t.impact.above})</span>}
      {again === 'circle' && <Mark tone="risk" icon={IconRefreshAlert} label={t.impact.circle} />}
      {again === null && node.workCount > 0 && (
        <span className={classes.work}>
          <WorkMark node={node} />
          {node.work.map((one) => (
            <RecordLink key={one.id} record={one}>
              {`${numberOf(one)} ${one.title}`.trim()}
            </RecordLink>
          ))}
        </span>
      )}
    </div>
  );
}
