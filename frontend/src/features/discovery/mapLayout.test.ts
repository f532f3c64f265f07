import { expect, it } from 'vitest';
import { layOutMap, sizes } from './mapLayout';
import { topologyOf } from './topology';

function network(pairs: readonly (readonly [string, string])[], ...alone: string[]) {
  const devices = [...new Set([...pairs.flat(), ...alone])].map((id) => ({ record: { id, kind: 'asset', title: id } }));
  return topologyOf({ devices, links: pairs.map(([from, to]) => ({ from, to })), truncated: false });
}

it('fits 200 devices with two core switches into the width, without overlaps', () => {
  const pairs: [string, string][] = [['core-1', 'core-2']];
  for (let n = 0; n < 12; n++) pairs.push(['core-1', `sw-${String(n)}`], ['core-2', `sw-${String(n)}`]);
  for (let n = 0; n < 186; n++) pairs.push([`end-${String(n)}`, `sw-${String(n % 12)}`]);
  const { roots } = network(pairs);
  const { boxes, lines, width } = layOutMap(roots, 1000);
  expect(roots.map(({ device }) => device.record.id)).toEqual(['core-1', 'core-2']);
  expect(boxes.flatMap(({ branch }) => [branch.device, ...branch.ends])).toHaveLength(200);
  expect(lines.filter(({ redundant }) => redundant)).toHaveLength(13);
  expect(width).toBeLessThanOrEqual(1000);
  expect(
    boxes.filter((a) => boxes.some((b) => a !== b && a.x === b.x && Math.abs(a.y - b.y) < sizes.boxHeight)),
  ).toEqual([]);
});

it('draws every connection of a ring and of a pair once, and lists unconnected devices', () => {
  const { roots, unconnected } = network(
    [
      ['a', 'b'],
      ['b', 'c'],
      ['c', 'd'],
      ['d', 'a'],
      ['x', 'y'],
    ],
    'spare',
  );
  expect(layOutMap(roots, 1000).lines).toHaveLength(5);
  expect(unconnected.map(({ record }) => record.id)).toEqual(['spare']);
});

it('puts a router before the access switches', () => {
  const pairs: [string, string][] = [
    ['core-1', 'core-2'],
    ['access-1', 'printer-1'],
    ['access-2', 'printer-2'],
  ];
  for (const name of ['access-1', 'access-2', 'router']) pairs.push(['core-1', name], ['core-2', name]);
  expect(network(pairs).roots[0]?.children.map(({ device }) => device.record.id)).toEqual([
    'router',
    'access-1',
    'access-2',
  ]);
});
