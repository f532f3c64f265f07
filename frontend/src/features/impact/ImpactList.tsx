import type { ImpactNode, ImpactView } from '@/bridge/api.gen';
import { labelOf } from '@/lib/i18n';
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
  relationship: string;
  /** Set if the record is already in the tree, through a cycle or further up. Its children are then not repeated. */
  repeated: 'circle' | 'above' | null;
  children: TreeNode[];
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
        const repeated = edge.circle ? ('circle' as const) : visited.has(edge.to) ? ('above' as const) : null;
        return [{ node, relationship: edge.as, repeated, children: repeated === null ? childrenOf(edge.to) : [] }];
      });
  };
  return graph.nodes
    .filter((node) => node.steps === 0)
    .map((node) => ({ node, relationship: '', repeated: null, children: childrenOf(node.record.id) }));
}

/** Shows the dependency graph as nested lists, for screen readers and keyboard users. */
export function ImpactList({ graph, label }: { graph: ImpactView; label: string }) {
  return (
    <div className={classes.list}>
      <TreeList nodes={buildTree(graph)} label={label} />
    </div>
  );
}

/** Renders tree nodes and their descendants as nested lists. */
function TreeList({ nodes, label }: { nodes: readonly TreeNode[]; label?: string }) {
  return (
    <ul {...(label === undefined ? {} : { 'aria-label': label })}>
      {nodes.map((leaf, i) => (
        <li key={`${leaf.node.record.id} ${String(i)}`}>
          <TreeRow treeNode={leaf} />
          {leaf.children.length > 0 && <TreeList nodes={leaf.children} />}
        </li>
      ))}
    </ul>
  );
}

/**
 * One record of the dependency tree with its relationship, type and open work. A repeated record is marked as a cycle or as listed above.
 */
function TreeRow({ treeNode: { node, relationship, repeated } }: { treeNode: TreeNode }) {
  const t = useText();
  const typeLabel = useNodeTypeLabel();
  return (
    <div className={classes.leaf}>
      {relationship !== '' && <span className="faint">{labelOf(t.links.meanings, relationship)}</span>}
      <RecordIcon name={node.record.icon} kind={node.record.kind} size={15} />
      <RecordLink record={node.record} />
      <span className="muted">
        {typeLabel(node)} · <span className="num">{numberOf(node.record)}</span>
      </span>
      {node.loose && <span className="faint">{t.impact.loose}</span>}
      {repeated === 'above' && <span className="faint">({t.impact.above})</span>}
      {repeated === 'circle' && <ToneBadge tone="risk" icon={IconRefreshAlert} label={t.impact.circle} />}
      {repeated === null && node.workCount > 0 && (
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
