import { describe, expect, it } from 'vitest';
import { maxScrollHeight, containerHeight, scrollTopToReveal, visibleRangeAt } from './virtualScroll';

const short = { count: 100_000, size: 36, view: 720 };
const tall = { count: 1_000_000, size: 36, view: 720 };

describe('the visible rows of a list', () => {
  it('follow the scroll position', () => {
    expect(visibleRangeAt(short, 0)).toEqual({ first: 0, last: 19, shift: 0 });
    expect(visibleRangeAt(short, 90)).toEqual({ first: 2, last: 22, shift: 0 });
    expect(visibleRangeAt(short, containerHeight(short) - short.view)).toEqual({
      first: 99_980,
      last: 99_999,
      shift: 0,
    });
    expect(visibleRangeAt({ ...short, count: 0 }, 0)).toEqual({ first: 0, last: 0, shift: 0 });
  });

  it('reach the last of a million rows, which no browser could lay out', () => {
    expect(containerHeight(tall)).toBe(maxScrollHeight);
    const { first, last, shift } = visibleRangeAt(tall, maxScrollHeight - tall.view);
    expect([first, last]).toEqual([999_980, 999_999]);
    // The last row is rendered at the bottom of the element.
    expect(1_000_000 * 36 - shift).toBeCloseTo(maxScrollHeight, 3);
  });

  it('include a requested row after the least possible scrolling', () => {
    expect(scrollTopToReveal(short, 360, 12)).toBe(360);
    expect(scrollTopToReveal(short, 360, 9)).toBe(324);
    expect(scrollTopToReveal(short, 360, 30)).toBe(31 * 36 - 720);
    for (const index of [0, 1, 499_999, 932_068, 999_999]) {
      const scrolled = scrollTopToReveal(tall, 12_345_678, index);
      const seen = visibleRangeAt(tall, scrolled);
      expect(index).toBeGreaterThanOrEqual(seen.first);
      expect(index).toBeLessThanOrEqual(seen.last);
      expect(scrolled).toBeLessThanOrEqual(maxScrollHeight - tall.view);
    }
  });
});
