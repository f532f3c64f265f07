import { getMappings, type Mapping, uniqueKey, moveItem, getString } from './formValue';

/** The scales in the priorities file. Each lists its most severe level first. */
export type Scale = 'impacts' | 'urgencies' | 'priorities';

export const getMatrix = (value: Mapping): string[][] => {
  const rows = value['matrix'];
  return Array.isArray(rows) ? rows.map((row) => (Array.isArray(row) ? row.map(String) : [])) : [];
};

/** Returns the matrix after applying a scale's list operation to it. It has a row per impact and a column per urgency. */
const transformMatrix = (value: Mapping, scale: Scale, transform: <T>(all: readonly T[]) => T[]): Mapping['matrix'] => {
  const rows = getMatrix(value);
  if (scale === 'impacts') return transform(rows);
  return scale === 'urgencies' ? rows.map(transform) : rows;
};

/** Moves a level within its scale. The matrix row of an impact, or the column of an urgency, moves with it. */
export function withLevelMoved(value: Mapping, scale: Scale, from: number, to: number): Mapping {
  const move = <T>(all: readonly T[]) => moveItem(all, from, to);
  return { ...value, [scale]: move(getMappings(value, scale)), matrix: transformMatrix(value, scale, move) };
}

/** Appends a level to a scale. A new impact or urgency copies the matrix entries of the previous last level. */
export function withLevelAdded(value: Mapping, scale: Scale, label: string): Mapping {
  const all = getMappings(value, scale);
  const key = uniqueKey(
    label,
    all.map((level) => getString(level, 'key')),
  );
  return {
    ...value,
    [scale]: [...all, { key, label }],
    matrix: transformMatrix(value, scale, (items) => [...items, ...items.slice(-1)]),
  };
}

/** Removes a level from a scale. Matrix cells that held a removed priority get the neighbouring priority. */
export function withLevelRemoved(value: Mapping, scale: Scale, at: number): Mapping {
  const all = getMappings(value, scale);
  const rest = all.filter((_, i) => i !== at);
  const next = { ...value, [scale]: rest };
  if (scale !== 'priorities')
    return { ...next, matrix: transformMatrix(value, scale, (items) => items.filter((_, i) => i !== at)) };
  const removedKey = getString(all[at] ?? {}, 'key');
  const neighbour = getString(rest[Math.min(at, rest.length - 1)] ?? {}, 'key');
  return { ...next, matrix: getMatrix(value).map((row) => row.map((key) => (key === removedKey ? neighbour : key))) };
}

/** Sets the priority for one impact (row) and urgency (column). */
export function withMatrixCell(value: Mapping, row: number, column: number, priority: string): Mapping {
  return {
    ...value,
    matrix: getMatrix(value).map((cells, i) =>
      i === row ? cells.map((cell, j) => (j === column ? priority : cell)) : cells,
    ),
  };
}
