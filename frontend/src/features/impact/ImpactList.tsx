import type { ImpactNode, ImpactView } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { OpenWorkBadge } from '@/records/dependencies/OpenWorkBadge';
import { numberOf, RecordLink } from '@/records/links';
import { ToneBadge } from '@/ui/badges';
import { RecordIcon } from '@/records/RecordIcon';
import { IconRefreshAlert } from '@tabler/icons-react';
import { useNodeTypeLabel } from './ImpactGraph';
import classes from './impact.module.css';

interface TreeNode {
  node: ImpactNode;
  as: string;
  /** Set if the record is already in the tree, through a cycle or further up. Its children are then not repeated. */
  again: 'circle' | 'above' | null;
  below: TreeNode[];
}

/** Converts the graph to a tree in which each record is expanded only once. */
export function buildTree(graph: ImpactView): TreeNode[] {
  const nodes = new Map(graph.nodes.map((node) => [node.record.id, node]));
  const visited = new Set<string>();
  const childrenOf = (id: string): TreeNode[] => {
    visited.add(id);
    return graph.edges
      .filter((edge) => edge.from === id)
      .flatMap((edge) => {
        const node = nodes.get(edge.to);
        if (node === undefined) return [];
        const again = edge.circle ? ('circle' as const) : visited.has(edge.to) ? ('above' as const) : null;
        return [{ node, as: edge.as, again, below: again === null ? childrenOf(edge.to) : [] }];
      });
  };
  return graph.nodes
    .filter((node) => node.steps === 0)
    .map((node) => ({ node, as: '', again: null, below: childrenOf(node.record.id) }));
}

/** Shows the dependency graph as nested lists, for screen readers and keyboard users. */
export function ImpactList({ graph, label }: { graph: ImpactView; label: string }) {
  return (
    <div className={classes.list}>
      <TreeList leaves={buildTree(graph)} label={label} />
    </div>
  );
}

/** Renders tree nodes and their descendants as nested lists. */
function TreeList({ leaves, label }: { leaves: readonly TreeNode[]; label?: string }) {
  return (
    <ul {...(label === undefined ? {} : { 'aria-label': label })}>
      {leaves.map((leaf, i) => (
        <li key={`${leaf.node.record.id} ${String(i)}`}>
          <TreeRow leaf={leaf} />
          {leaf.below.length > 0 && <TreeList leaves={leaf.below} />}
        </li>
      ))}
    </ul>
  );
}

/**
 * One record of the dependency tree with its relationship, type and open work. A repeated record is marked as a cycle or as listed above.
 */
function TreeRow({ leaf: { node, as, again } }: { leaf: TreeNode }) {
  const t = useText();
  const typeLabel = useNodeTypeLabel();
  const meanings = t.links.meanings as Record<string, string>;
  return (
    <div className={classes.leaf}>
      {as !== '' && <span className="faint">{meanings[as] ?? as.replaceAll('_', ' ')}</span>}
      <RecordIcon name={node.record.icon} kind={node.record.kind} size={15} />
      <RecordLink record={node.record} />
      <span className="muted">
        {typeLabel(node)} · <span className="num">{numberOf(node.record)}</span>
      </span>
      {node.loose && <span className="faint">{t.impact.loose}</span>}
      {again === 'above' && <span className="faint">({t.impact.above})</span>}
      {again === 'circle' && <ToneBadge tone="risk" icon={IconRefreshAlert} label={t.impact.circle} />}
      {again === null && node.workCount > 0 && (
        <span className={classes.work}>
          <OpenWorkBadge node={node} />
          {node.work.map((ticket) => (
            <RecordLink key={ticket.id} record={ticket}>
              {`${numberOf(ticket)} ${ticket.title}`.trim()}
            </RecordLink>
          ))}
        </span>
      )}
    </div>
  );
}
