import { type Dispatch, type RefObject, type SetStateAction, useEffect, useEffectEvent, useLayoutEffect } from 'react';
import { flushSync } from 'react-dom';
import { containerHeight, scrollTopToReveal, type VisibleRange, visibleRangeAt } from '@/lib/virtualScroll';

/** The number of extra rows rendered above and below the viewport. */
const overscan = 12;

interface VirtualRowsOptions {
  /** the scrolling element, which contains a sticky header and the rows */
  scroller: RefObject<HTMLDivElement | null>;
  count: number;
  /** the heights in pixels of a row and of the header */
  size: number;
  headerHeight: number;
  /** the visible range; the caller owns this state because it needs it to fetch the rows */
  shown: VisibleRange;
  setShown: Dispatch<SetStateAction<VisibleRange>>;
}

/** The position of a rendered row. */
export interface VirtualRow {
  index: number;
  size: number;
  start: number;
}

export interface VirtualRows {
  items: VirtualRow[];
  /** the height of the rows' container */
  height: number;
  /** must be called when the element scrolls */
  onScroll: () => void;
  /** scrolls a row into view */
  reveal: (index: number) => void;
}

/** About how much of the window's height is not available to the rows, in pixels. */
const frameHeight = 180;

/** Estimates the visible range before the viewport's height is known. */
export const initialVisibleRange = (scrolled: number, size: number): VisibleRange => ({
  first: Math.floor(scrolled / size),
  last: Math.floor((scrolled + Math.max(0, window.innerHeight - frameHeight)) / size),
  shift: 0,
});

const same = (a: VisibleRange, b: VisibleRange): boolean =>
  a.first === b.first && a.last === b.last && a.shift === b.shift;

/**
 * Virtualises a long list: returns the positions of the visible rows and a few around them, the container's height, a scroll handler and a
 * function that scrolls a row into view. It updates the visible range through `setShown` on scrolling and resizing.
 */
export function useVirtualRows({
  scroller,
  count,
  size,
  headerHeight,
  shown,
  setShown,
}: VirtualRowsOptions): VirtualRows {
  const extentOf = (element: HTMLDivElement) => ({ count, size, view: element.clientHeight - headerHeight });
  const measure = () => {
    const element = scroller.current;
    if (element === null) return;
    const next = visibleRangeAt(extentOf(element), element.scrollTop);
    setShown((before) => (same(before, next) ? before : next));
  };
  const onLayoutChange = useEffectEvent(measure);
  useLayoutEffect(() => {
    onLayoutChange();
  }, [count, size]);
  const hasRows = count > 0;
  useEffect(() => {
    const element = scroller.current;
    if (element === null || !hasRows) return undefined;
    const observer = new ResizeObserver(() => {
      onLayoutChange();
    });
    observer.observe(element);
    return () => {
      observer.disconnect();
    };
  }, [scroller, hasRows]);

  const items: VirtualRow[] = [];
  for (let index = Math.max(0, shown.first - overscan); index <= Math.min(count - 1, shown.last + overscan); index++)
    items.push({ index, size, start: index * size - shown.shift });
  return {
    items,
    height: containerHeight({ count, size, view: 0 }),
    // Update synchronously, so that new rows are rendered in the frame that scrolls them into view.
    onScroll: () => {
      flushSync(measure);
    },
    reveal: (index) => {
      const element = scroller.current;
      if (element === null) return;
      const to = scrollTopToReveal(extentOf(element), element.scrollTop, index);
      if (to !== element.scrollTop) element.scrollTo({ top: to });
      measure();
    },
  };
}
