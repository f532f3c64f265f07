import type { Branch } from './topology';

export const sizes = { boxWidth: 176, boxHeight: 44, gap: 56, rowGap: 10, endWidth: 128, endHeight: 24, padding: 5 };

export interface PlacedBranch {
  branch: Branch;
  x: number;
  y: number;
  /** the number of end devices in each row of the panel beside the box */
  columns: number;
}

/** Places each level of the trees in a column. End devices fill the remaining width in rows, so that every name stays readable. */
export function layOutMap(roots: readonly Branch[], availableWidth: number) {
  const { boxWidth, boxHeight, gap, rowGap, endWidth, endHeight, padding } = sizes;
  const placed = new Map<Branch, PlacedBranch>();
  const lines: { path: string; redundant: boolean }[] = [];
  const line = (redundant: boolean, ...path: (string | number)[]) => lines.push({ path: path.join(' '), redundant });
  const middle = boxHeight / 2;
  let width = 0;

  /** Returns the first free y below the branch. */
  const place = (branch: Branch, x: number, y: number): number => {
    const right = x + boxWidth + gap;
    const fitting = Math.floor((availableWidth - right - 2 * padding) / endWidth);
    const columns = Math.min(branch.ends.length, Math.max(2, fitting));
    placed.set(branch, { branch, x, y, columns });
    width = Math.max(width, columns > 0 ? right + columns * endWidth + 2 * padding : x + boxWidth);
    let next = y;
    if (columns > 0) {
      line(false, 'M', x + boxWidth, y + middle, 'H', right);
      next += Math.max(boxHeight, Math.ceil(branch.ends.length / columns) * endHeight + 2 * padding) + rowGap;
    }
    for (const child of branch.children) {
      line(false, 'M', x + boxWidth, y + middle, 'h', 0.6 * gap, 'V', next + middle, 'H', right);
      next = place(child, right, next);
    }
    return Math.max(next, y + boxHeight + rowGap);
  };
  let [height, belowRoot] = [0, 0];
  for (const root of roots) {
    // A second core switch with nothing of its own stands right below the first.
    const y = root.children.length + root.ends.length === 0 ? belowRoot : height;
    height = Math.max(height, place(root, gap / 4, y));
    belowRoot = y + boxHeight + rowGap;
  }

  // In a breadth-first tree, every other connection stays within a column or leads to the next one.
  const low = boxHeight - 12;
  for (const from of placed.values()) {
    for (const to of from.branch.redundant.flatMap((branch) => placed.get(branch) ?? [])) {
      if (to.x > from.x) line(true, 'M', from.x + boxWidth, from.y + low, 'h', 0.3 * gap, 'V', to.y + low, 'H', to.x);
      else if (to.x === from.x && to.y > from.y)
        line(true, 'M', from.x, from.y + low, 'h', -gap / 5, 'V', to.y + 12, 'H', to.x);
    }
  }
  return { boxes: [...placed.values()], lines, width, height };
}
