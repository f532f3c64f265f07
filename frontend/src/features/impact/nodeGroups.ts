import type { ImpactEdge, ImpactNode, ImpactView } from '@/bridge/api.gen';

/** What the picture shows as one box. */
export interface Shown {
  id: string;
  /** one record, or several of one sort that hang on the same */
  nodes: readonly [ImpactNode, ...ImpactNode[]];
  /** how many more hang on it that have no box */
  hidden: number;
}

export interface Gathered {
  boxes: Shown[];
  lines: Pick<ImpactEdge, 'from' | 'to' | 'as' | 'label' | 'loose' | 'circle'>[];
}

/** From how many alike they are worth a box together. */
const alikeMin = 3;

/**
 * Makes a graph small enough to read. Where there are too many boxes, those of one sort that hang on the same, and on which nothing hangs, become one, the
 * largest crowds first; what is still too much is left out behind a count, the farthest first. Crowds that somebody opened stay apart.
 */
export function gathered(graph: ImpactView, max: number, opened: ReadonlySet<string>): Gathered {
  const crowds = crowdsIn(graph).sort((a, b) => b.nodes.length - a.nodes.length);
  const crowdOf = new Map<string, Shown>();
  let count = graph.nodes.length;
  for (const crowd of crowds) {
    if (count <= max || opened.has(crowd.id)) continue;
    for (const node of crowd.nodes) crowdOf.set(node.record.id, crowd);
    count -= crowd.nodes.length - 1;
  }
  const boxes: Shown[] = [];
  for (const node of graph.nodes) {
    const crowd = crowdOf.get(node.record.id);
    if (crowd === undefined) boxes.push({ id: node.record.id, nodes: [node], hidden: 0 });
    else if (!boxes.includes(crowd)) boxes.push(crowd);
  }
  const boxOf = (id: string) => crowdOf.get(id)?.id ?? id;
  const room = crowds.reduce((sum, crowd) => sum + (opened.has(crowd.id) ? crowd.nodes.length : 0), max);
  return cutAfter(boxes, room, boxOf, graph.edges);
}

/** Those of one sort that hang on the same, and on which nothing hangs. What is being worked on stands for itself. */
function crowdsIn({ nodes, edges }: ImpactView): Shown[] {
  const leading = new Set(edges.map((edge) => edge.from));
  const above = new Map<string, string[]>();
  for (const edge of edges) above.set(edge.to, [...(above.get(edge.to) ?? []), `${edge.from} ${edge.as}`]);
  const alike = new Map<string, ImpactNode[]>();
  for (const node of nodes) {
    const { id, kind } = node.record;
    if (node.steps === 0 || node.workCount > 0 || leading.has(id)) continue;
    const key = [kind, node.class ?? '', ...(above.get(id) ?? []).sort()].join('|');
    alike.set(key, [...(alike.get(key) ?? []), node]);
  }
  return [...alike.entries()].flatMap(([key, [first, ...others]]) =>
    first === undefined || others.length + 1 < alikeMin
      ? []
      : [{ id: key, nodes: [first, ...others] as const, hidden: 0 }],
  );
}

function cutAfter(
  boxes: readonly Shown[],
  max: number,
  boxOf: (id: string) => string,
  edges: readonly ImpactEdge[],
): Gathered {
  const kept = boxes.slice(0, max).map((box) => ({ ...box }));
  const byId = new Map(kept.map((box) => [box.id, box]));
  const drawn = new Set<string>();
  const counted = new Set<string>();
  const lines: Gathered['lines'] = [];
  for (const edge of edges) {
    const [from, to] = [boxOf(edge.from), boxOf(edge.to)];
    const leads = byId.get(from);
    if (leads === undefined) continue;
    if (!byId.has(to)) {
      if (!counted.has(edge.to)) leads.hidden += 1;
      counted.add(edge.to);
    } else if (!drawn.has(`${from}>${to}`)) {
      drawn.add(`${from}>${to}`);
      lines.push({ ...edge, from, to });
    }
  }
  return { boxes: kept, lines };
}
