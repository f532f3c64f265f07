import { describe, expect, it } from 'vitest';
import { spanStart, shiftRange, layOutBars } from './timeline';

const day = (n: number, hour = 0) => `2026-12-${String(n).padStart(2, '0')}T${String(hour).padStart(2, '0')}:00:00Z`;

describe('changes on a timeline', () => {
  const [from, to] = [new Date(day(7)), new Date(day(17))];

  it('share a lane when one starts as the other ends, and are clipped to the visible range', () => {
    const lanes = layOutBars(
      [
        { start: day(5), end: day(10) },
        { start: day(9), end: day(12) },
        { start: day(10), end: day(20) },
      ],
      from,
      to,
    );
    expect(lanes.map(({ lane, left, width }) => [lane, left, width].map((n) => Number(n.toFixed(3))))).toEqual([
      [0, 0, 0.3],
      [1, 0.2, 0.3],
      [0, 0.3, 0.7],
    ]);
  });

  it('reserve room for the titles of short changes', () => {
    const short = (n: number) => ({ start: day(n), end: day(n, 1) });
    const lanes = layOutBars([short(8), short(9), short(12), short(16)], from, to);
    expect(lanes.map(({ lane, title }) => [lane, title])).toEqual([
      [0, 'after'],
      [1, 'after'],
      [0, 'after'],
      [1, 'before'],
    ]);
  });

  it('are paged by calendar day, week, month and quarter', () => {
    expect(spanStart('day', '2026-12-31', 1)).toBe('2027-01-01');
    expect(spanStart('week', '2026-12-31', -1)).toBe('2026-12-21');
    expect(spanStart('month', '2027-01-31', 1)).toBe('2027-02-01');
    expect(spanStart('quarter', '2026-12-31', 1)).toBe('2027-03-01');
  });

  it('move by whole steps and keep their duration', () => {
    const change = { start: day(8, 22), end: day(8, 23) };
    expect(shiftRange(change, 100 * 60_000, 3_600_000)).toEqual({ start: day(9), end: day(9, 1) });
    expect(shiftRange(change, 20 * 60_000, 3_600_000)).toEqual(change);
  });
});
