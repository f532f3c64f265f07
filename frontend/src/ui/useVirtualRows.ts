import { type Dispatch, type RefObject, type SetStateAction, useEffect, useEffectEvent, useLayoutEffect } from 'react';
import { flushSync } from 'react-dom';
import { heightOf, reveal, type Shown, shownAt } from '@/lib/virtualScroll';

/** Rows that are drawn above and below those that are seen. */
const beyond = 12;

interface ListOfRows {
  /** the element that scrolls; it holds a head that stays, and under it the rows */
  scroller: RefObject<HTMLDivElement | null>;
  count: number;
  /** height of a row, and of the head */
  size: number;
  head: number;
  /** what is seen: a state of whoever reads the rows, which are not there before it is known */
  shown: Shown;
  setShown: Dispatch<SetStateAction<Shown>>;
}

/** Where a row is drawn. */
export interface PlacedRow {
  index: number;
  size: number;
  start: number;
}

export interface DrawnRows {
  items: PlacedRow[];
  /** of the element that holds the rows */
  height: number;
  /** to be told when the element was scrolled */
  onScroll: () => void;
  /** scrolls until a row is seen */
  reveal: (index: number) => void;
}

/** Rows that a list begins with, before it is known how high its window is. */
export const shownFrom = (scrolled: number, size: number): Shown => ({
  first: Math.floor(scrolled / size),
  last: Math.floor(scrolled / size) + 30,
  shift: 0,
});

const same = (a: Shown, b: Shown): boolean => a.first === b.first && a.last === b.last && a.shift === b.shift;

/** Of a list that may be very long, the rows that are seen and some around them. */
export function useRows({ scroller, count, size, head, shown, setShown }: ListOfRows): DrawnRows {
  const extentOf = (element: HTMLDivElement) => ({ count, size, view: element.clientHeight - head });
  const look = () => {
    const element = scroller.current;
    if (element === null) return;
    const next = shownAt(extentOf(element), element.scrollTop);
    setShown((before) => (same(before, next) ? before : next));
  };
  const seen = useEffectEvent(look);
  useLayoutEffect(() => {
    seen();
  }, [count, size]);
  const there = count > 0;
  useEffect(() => {
    const element = scroller.current;
    if (element === null || !there) return undefined;
    const observer = new ResizeObserver(() => {
      seen();
    });
    observer.observe(element);
    return () => {
      observer.disconnect();
    };
  }, [scroller, there]);

  const items: PlacedRow[] = [];
  for (let index = Math.max(0, shown.first - beyond); index <= Math.min(count - 1, shown.last + beyond); index++)
    items.push({ index, size, start: index * size - shown.shift });
  return {
    items,
    height: heightOf({ count, size, view: 0 }),
    // At once, so that rows scrolled into view are drawn in the frame that shows them.
    onScroll: () => {
      flushSync(look);
    },
    reveal: (index) => {
      const element = scroller.current;
      if (element === null) return;
      const to = reveal(extentOf(element), element.scrollTop, index);
      if (to !== element.scrollTop) element.scrollTo({ top: to });
      look();
    },
  };
}
