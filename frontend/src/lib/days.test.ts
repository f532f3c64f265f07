import { expect, it } from 'vitest';
import { dayOf, isDay, mondayOf, withDay, plusDays, plusMonths, calendarRange } from './days';

it('adds days across months, leap years and daylight saving changes', () => {
  expect(plusDays('2028-02-28', 2)).toBe('2028-03-01');
  expect(plusDays('2026-03-29', 1)).toBe('2026-03-30');
  expect(plusMonths('2026-12-31', 1)).toBe('2027-01-01');
  expect(plusMonths('2026-01-31', -1)).toBe('2025-12-01');
});

it('shows whole weeks from Monday', () => {
  expect(mondayOf('2026-12-20')).toBe('2026-12-14');
  expect(calendarRange('2026-12-20', 'week')).toEqual({ first: '2026-12-14', count: 7 });
  expect(calendarRange('2026-12-20', 'month')).toEqual({ first: '2026-11-30', count: 35 });
  expect(calendarRange('2027-02-10', 'month')).toEqual({ first: '2027-02-01', count: 28 });
  expect(calendarRange('2026-08-01', 'month')).toEqual({ first: '2026-07-27', count: 42 });
});

it('keeps the time of day when something moves to another day', () => {
  const moved = withDay(new Date(2026, 2, 28, 14, 30), '2026-03-29');
  expect([dayOf(moved), moved.getHours(), moved.getMinutes()]).toEqual(['2026-03-29', 14, 30]);
});

it('recognises valid days', () => {
  expect(['2026-02-28', '2026-02-30', 'today', '2026-2-1'].map(isDay)).toEqual([true, false, false, false]);
});
