/** Browsers place nothing beyond some 33 million points. A list that is taller is laid out in this height and scrolled in proportion. */
export const heightMax = 30_000_000;

/** A list of rows of one height, as it stands behind the window through which it is seen. */
export interface Extent {
  count: number;
  /** height of a row */
  size: number;
  /** height of the window */
  view: number;
}

/** The rows that are seen, and by how much they are drawn higher than their place in the whole list. */
export interface Shown {
  first: number;
  last: number;
  shift: number;
}

/** Height of the element that the rows are laid out in. */
export const heightOf = ({ count, size }: Extent): number => Math.min(count * size, heightMax);

/** How many points of the list go by when its element is scrolled by one. */
function pace(extent: Extent): number {
  const [whole, height] = [extent.count * extent.size, heightOf(extent)];
  return whole === height ? 1 : (whole - extent.view) / (height - extent.view);
}

/** What is seen when the element is scrolled so far. */
export function shownAt(extent: Extent, scrolled: number): Shown {
  const top = scrolled * pace(extent);
  const end = Math.max(0, extent.count - 1);
  const row = (point: number) => Math.max(0, Math.min(end, Math.floor(point / extent.size)));
  return { first: row(top), last: row(top + extent.view - 1), shift: top - scrolled };
}

/** How far the element has to be scrolled for a row to be seen whole; as far as it is, when it is seen already. */
export function reveal(extent: Extent, scrolled: number, index: number): number {
  const top = scrolled * pace(extent);
  const [above, below] = [index * extent.size, (index + 1) * extent.size - extent.view];
  if (above < top) return above / pace(extent);
  return below > top ? below / pace(extent) : scrolled;
}
