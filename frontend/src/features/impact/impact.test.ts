import { expect, it } from 'vitest';
import type { ImpactNode, ImpactView } from '@/bridge/api.gen';
import { condenseGraph } from './nodeGroups';
import { layOutGraph, type Line } from './layout';

const sizes = { boxWidth: 200, gap: 60, rowGap: 12 };
const node = (id: string, steps: number, more: Partial<ImpactNode> = {}): ImpactNode => ({
  record: { id, kind: 'asset', title: id },
  class: 'laptop',
  steps,
  loose: false,
  work: [],
  workCount: 0,
  ...more,
});
const edge = (from: string, to: string) => ({ from, to, as: 'hosts', label: 'hosts', loose: false, circle: false });
const graphOf = (nodes: ImpactNode[], edges: ImpactView['edges']): ImpactView => ({
  record: { id: 'root', kind: 'asset', title: 'root' },
  direction: 'breaks',
  depth: 5,
  nodes,
  edges,
  total: nodes.length - 1,
  kinds: [],
  further: false,
  cut: false,
  people: [],
  peopleCount: 0,
});

it('places dependants to the right, without overlapping boxes', () => {
  const ids = ['a', 'b', 'c', 'd', 'e', 'f'];
  const line = (from: string, to: string, free = false): Line => ({ from, to, unconstrained: free });
  const plan = layOutGraph(
    ids.map((id) => ({ id, height: 44 })),
    [
      line('a', 'b'),
      line('a', 'c'),
      line('b', 'd'),
      line('a', 'd'),
      line('c', 'e'),
      line('d', 'f'),
      line('f', 'a', true),
    ],
    sizes,
  );
  const x = (id: string) => plan.positions.get(id)?.x;
  expect(ids.map(x)).toEqual([0, 260, 260, 520, 520, 780]);
  const places = [...plan.positions.values()];
  for (const [i, position] of places.entries())
    for (const other of places.slice(i + 1))
      if (position.x === other.x) expect(Math.abs(position.y - other.y)).toBeGreaterThanOrEqual(44 + sizes.rowGap);
  expect(plan.width).toBe(980);
  expect(Math.max(...places.map((place) => place.y + 44))).toBeLessThanOrEqual(plan.height);
  expect(plan.paths.every((path) => path.startsWith('M ') && !path.includes('NaN'))).toBe(true);
});

it('terminates on an unmarked cycle', () => {
  const plan = layOutGraph(
    [
      { id: 'a', height: 44 },
      { id: 'b', height: 44 },
    ],
    [
      { from: 'a', to: 'b', unconstrained: false },
      { from: 'b', to: 'a', unconstrained: false },
    ],
    sizes,
  );
  expect(plan.positions.size).toBe(2);
});

it('routes the back edge of a cycle below the boxes', () => {
  const boxes = ['a', 'b'].map((id) => ({ id, height: 44 }));
  const plan = layOutGraph(
    boxes,
    [
      { from: 'a', to: 'b', unconstrained: false },
      { from: 'b', to: 'a', unconstrained: true },
    ],
    sizes,
  );
  expect(plan.paths[1]).toContain('V 66 H -16');
  expect(plan.labels.map(({ y }) => y)).toEqual([22, 66]);
  expect(plan.height).toBeGreaterThan(66);
});

it('does not group a graph that is within the limit', () => {
  const graph = graphOf([node('root', 0), node('a', 1), node('b', 1), node('c', 1)], [edge('root', 'a')]);
  expect(condenseGraph(graph, 60, new Set()).boxes).toHaveLength(4);
});

it('groups similar records, except those with open work', () => {
  const many = Array.from({ length: 90 }, (_, i) => node(`n${String(i)}`, 1));
  const broken = node('broken', 1, { workCount: 1 });
  const nodes = [node('root', 0), ...many, broken];
  const graph = graphOf(
    nodes,
    nodes.slice(1).map((child) => edge('root', child.record.id)),
  );
  const { boxes, lines } = condenseGraph(graph, 60, new Set());
  expect(boxes.map((box) => box.nodes.length)).toEqual([1, 90, 1]);
  expect(lines).toHaveLength(2);
  const groupId = boxes[1]?.id ?? '';
  expect(condenseGraph(graph, 60, new Set([groupId])).boxes.length).toBeGreaterThan(60);
});

it('counts omitted records on the box that they depend on', () => {
  const chain = Array.from({ length: 100 }, (_, i) => node(`n${String(i)}`, i));
  const graph = graphOf(
    chain,
    chain.slice(1).map((child, i) => edge(`n${String(i)}`, child.record.id)),
  );
  const { boxes } = condenseGraph(graph, 60, new Set());
  expect(boxes).toHaveLength(60);
  expect(boxes.map((box) => box.hidden).filter((hidden) => hidden > 0)).toEqual([1]);
});
