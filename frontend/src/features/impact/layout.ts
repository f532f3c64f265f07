/** A layered drawing from left to right: what hangs on something stands right of it. */

export interface Box {
  id: string;
  height: number;
}

export interface Line {
  from: string;
  to: string;
  /** does not decide where its ends stand: it leads back, or sideways */
  free: boolean;
}

export interface Plan {
  width: number;
  height: number;
  /** the upper left corner of each box */
  places: ReadonlyMap<string, { x: number; y: number }>;
  /** the path of each line, in their order */
  paths: string[];
  /** where the name of each line stands */
  labels: { x: number; y: number }[];
}

export interface Sizes {
  boxWidth: number;
  /** between columns, where the lines run */
  gap: number;
  /** between boxes above each other */
  between: number;
}

/** A place in a column: a box, or where a line passes between boxes. */
interface Stop {
  id: string;
  height: number;
  column: number;
  /** the middle */
  y: number;
  before: Stop[];
  after: Stop[];
}

const sweeps = 12;
const passHeight = 10;
/** Between the lines that lead back, below all boxes. */
const laneHeight = 22;
/** How far beside a box they turn, and how far below its middle they meet it. */
export const turn = 16;

export function laidOut(boxes: readonly Box[], lines: readonly Line[], sizes: Sizes): Plan {
  const columnOf = columnsFor(boxes, lines);
  const stops = new Map<string, Stop>();
  const columns: Stop[][] = [];
  const put = (id: string, height: number, column: number): Stop => {
    const stop: Stop = { id, height, column, y: 0, before: [], after: [] };
    while (columns.length <= column) columns.push([]);
    columns[column]?.push(stop);
    return stop;
  };
  for (const { id, height } of boxes) stops.set(id, put(id, height, columnOf.get(id) ?? 0));
  const ways = lines.map((line) => wayOf(line, stops, put));
  arrange(columns);
  align(columns, sizes.between);
  const all = columns.flat();
  const top = Math.min(0, ...all.map((stop) => stop.y - stop.height / 2));
  for (const stop of all) stop.y -= top;
  const leftOf = (column: number) => column * (sizes.boxWidth + sizes.gap);
  const bottom = Math.max(0, ...all.map((stop) => stop.y + stop.height / 2));
  const backwards = ways.filter((way) => (way.at(-1)?.column ?? 1) <= (way[0]?.column ?? 0));
  const laneOf = (way: Stop[]) => bottom + (backwards.indexOf(way) + 1) * laneHeight;
  return {
    width: leftOf(Math.max(0, columns.length - 1)) + sizes.boxWidth,
    height: bottom + (backwards.length === 0 ? 0 : (backwards.length + 0.5) * laneHeight),
    places: new Map([...stops].map(([id, stop]) => [id, { x: leftOf(stop.column), y: stop.y - stop.height / 2 }])),
    paths: ways.map((way) => pathOf(way, leftOf, sizes.boxWidth, laneOf(way))),
    labels: apart(
      ways.map((way) => {
        const ends = way.slice(-2);
        return {
          x: mean(ends.map((stop) => leftOf(stop.column))) + sizes.boxWidth / 2,
          y: backwards.includes(way) ? laneOf(way) : mean(ends.map((stop) => stop.y)),
        };
      }),
    ),
  };
}

const labelHeight = 12;

/** Moves names down that would stand on each other where lines cross. */
function apart(labels: Plan['labels']): Plan['labels'] {
  const freeFrom = new Map<number, number>();
  for (const label of [...labels].sort((a, b) => a.y - b.y)) {
    label.y = Math.max(label.y, freeFrom.get(label.x) ?? 0);
    freeFrom.set(label.x, label.y + labelHeight);
  }
  return labels;
}

/** Every box stands right of all that lead to it. */
function columnsFor(boxes: readonly Box[], lines: readonly Line[]): ReadonlyMap<string, number> {
  const leading = new Map<string, string[]>();
  for (const line of lines) if (!line.free) leading.set(line.to, [...(leading.get(line.to) ?? []), line.from]);
  const found = new Map<string, number>();
  const find = (id: string): number => {
    const known = found.get(id);
    if (known !== undefined) return known;
    found.set(id, 0); // ends a circle that nobody marked
    const column = Math.max(0, ...(leading.get(id) ?? []).map((from) => find(from) + 1));
    found.set(id, column);
    return column;
  };
  for (const { id } of boxes) find(id);
  return found;
}

/** The stops of a line: both boxes, and a passage in each column between them. */
function wayOf(
  { from, to }: Line,
  stops: ReadonlyMap<string, Stop>,
  put: (id: string, height: number, column: number) => Stop,
): Stop[] {
  const [first, last] = [stops.get(from), stops.get(to)];
  if (first === undefined || last === undefined) return [];
  if (last.column <= first.column) return [first, last];
  const way = [first];
  for (let column = first.column + 1; column < last.column; column++)
    way.push(put(`${from}>${to}`, passHeight, column));
  way.push(last);
  for (const [i, stop] of way.entries()) {
    const next = way[i + 1];
    if (next === undefined) break;
    stop.after.push(next);
    next.before.push(stop);
  }
  return way;
}

const mean = (numbers: readonly number[]) => numbers.reduce((sum, one) => sum + one, 0) / numbers.length;

/** Orders each column by where its neighbours stand, forth and back, and keeps the order in which the fewest lines cross. */
function arrange(columns: Stop[][]): void {
  const place = new Map<Stop, number>();
  const note = (column: readonly Stop[]) => {
    for (const [i, stop] of column.entries()) place.set(stop, i / column.length);
  };
  columns.forEach(note);
  const at = (stop: Stop) => place.get(stop) ?? 0;
  let best = columns.map((column) => [...column]);
  let fewest = crossings(columns, at);
  for (let sweep = 0; sweep < sweeps && fewest > 0; sweep++) {
    const forth = sweep % 2 === 0;
    for (const column of forth ? columns : [...columns].reverse()) {
      const wish = new Map(
        column.map((stop) => {
          const beside = forth ? stop.before : stop.after;
          return [stop, beside.length === 0 ? at(stop) : mean(beside.map(at))];
        }),
      );
      column.sort((a, b) => (wish.get(a) ?? 0) - (wish.get(b) ?? 0));
      note(column);
    }
    const now = crossings(columns, at);
    if (now < fewest) [fewest, best] = [now, columns.map((column) => [...column])];
  }
  for (const [i, column] of best.entries()) columns[i] = column;
}

function crossings(columns: readonly Stop[][], at: (stop: Stop) => number): number {
  let crossed = 0;
  for (const column of columns) {
    const wires = column.flatMap((stop) => stop.after.map((next) => [at(stop), at(next)] as const));
    for (const [i, [a, b]] of wires.entries())
      for (const [c, d] of wires.slice(i + 1)) if ((a - c) * (b - d) < 0) crossed += 1;
  }
  return crossed;
}

/** Moves the boxes of each column, in their order, as near to their neighbours as those beside them allow. */
function align(columns: readonly Stop[][], between: number): void {
  const settle = (column: readonly Stop[], wish: (stop: Stop) => number) => {
    const offsets: number[] = [];
    let reached = 0;
    for (const [i, stop] of column.entries()) {
      const previous = column[i - 1];
      if (previous !== undefined) reached += (previous.height + stop.height) / 2 + between;
      offsets.push(reached);
    }
    // Those that would overlap form a block that stands where it suits its members best.
    const blocks: { sum: number; count: number }[] = [];
    for (const [i, stop] of column.entries()) {
      let block = { sum: wish(stop) - (offsets[i] ?? 0), count: 1 };
      for (let last = blocks.at(-1); last !== undefined; last = blocks.at(-1)) {
        if (last.sum / last.count <= block.sum / block.count) break;
        block = { sum: last.sum + block.sum, count: last.count + block.count };
        blocks.pop();
      }
      blocks.push(block);
    }
    let i = 0;
    for (const block of blocks)
      for (let n = 0; n < block.count; n++, i++) {
        const stop = column[i];
        if (stop !== undefined) stop.y = block.sum / block.count + (offsets[i] ?? 0);
      }
  };
  for (const column of columns) settle(column, () => 0);
  const near = (beside: readonly Stop[], stop: Stop) =>
    beside.length === 0 ? stop.y : mean(beside.map((one) => one.y));
  for (let sweep = 0; sweep < sweeps; sweep++) {
    for (const column of columns) settle(column, (stop) => near(stop.before, stop));
    for (const column of [...columns].reverse()) settle(column, (stop) => near(stop.after, stop));
  }
}

const word = (...numbers: number[]) => numbers.map((one) => String(Math.round(one * 10) / 10)).join(' ');

function pathOf(way: readonly Stop[], leftOf: (column: number) => number, boxWidth: number, lane: number): string {
  const [first, last] = [way[0], way.at(-1)];
  if (first === undefined || last === undefined) return '';
  const [start, end] = [leftOf(first.column) + boxWidth, leftOf(last.column)];
  if (last.column <= first.column) {
    // It leads back or sideways: between the columns and below all boxes, where nothing stands.
    const down = `M ${word(start, first.y + turn)} H ${word(start + turn)} V ${word(lane)}`;
    return `${down} H ${word(end - turn)} V ${word(last.y + turn)} H ${word(end)}`;
  }
  let path = `M ${word(start, first.y)}`;
  let [x, y] = [start, first.y];
  for (const stop of way.slice(1)) {
    const next = leftOf(stop.column);
    path += ` C ${word((x + next) / 2, y, (x + next) / 2, stop.y, next, stop.y)}`;
    [x, y] = [next, stop.y];
    if (stop === last) break;
    x = next + boxWidth;
    path += ` H ${word(x)}`;
  }
  return path;
}
