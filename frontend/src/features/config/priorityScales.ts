import { groupsOf, type Group, keyFor, moved, textOf } from './formValue';

/** The scales in the priorities file. Each lists its most severe level first. */
export type Scale = 'impacts' | 'urgencies' | 'priorities';

export const matrixOf = (value: Group): string[][] => {
  const rows = value['matrix'];
  return Array.isArray(rows) ? rows.map((row) => (Array.isArray(row) ? row.map(String) : [])) : [];
};

/** Returns the matrix after applying a scale's list operation to it. It has a row per impact and a column per urgency. */
const transformMatrix = (value: Group, scale: Scale, transform: <T>(all: readonly T[]) => T[]): Group['matrix'] => {
  const rows = matrixOf(value);
  if (scale === 'impacts') return transform(rows);
  return scale === 'urgencies' ? rows.map(transform) : rows;
};

export function withMoved(value: Group, scale: Scale, from: number, to: number): Group {
  const move = <T>(all: readonly T[]) => moved(all, from, to);
  return { ...value, [scale]: move(groupsOf(value, scale)), matrix: transformMatrix(value, scale, move) };
}

/** Appends a level to a scale. A new impact or urgency copies the matrix entries of the previous last level. */
export function withAdded(value: Group, scale: Scale, label: string): Group {
  const all = groupsOf(value, scale);
  const key = keyFor(
    label,
    all.map((level) => textOf(level, 'key')),
  );
  return {
    ...value,
    [scale]: [...all, { key, label }],
    matrix: transformMatrix(value, scale, (items) => [...items, ...items.slice(-1)]),
  };
}

/** Removes a level from a scale. Matrix cells that held a removed priority get the neighbouring priority. */
export function withRemoved(value: Group, scale: Scale, at: number): Group {
  const all = groupsOf(value, scale);
  const rest = all.filter((_, i) => i !== at);
  const next = { ...value, [scale]: rest };
  if (scale !== 'priorities')
    return { ...next, matrix: transformMatrix(value, scale, (items) => items.filter((_, i) => i !== at)) };
  const removedKey = textOf(all[at] ?? {}, 'key');
  const neighbour = textOf(rest[Math.min(at, rest.length - 1)] ?? {}, 'key');
  return { ...next, matrix: matrixOf(value).map((row) => row.map((key) => (key === removedKey ? neighbour : key))) };
}

export function withCell(value: Group, row: number, column: number, priority: string): Group {
  return {
    ...value,
    matrix: matrixOf(value).map((cells, i) =>
      i === row ? cells.map((cell, j) => (j === column ? priority : cell)) : cells,
    ),
  };
}
