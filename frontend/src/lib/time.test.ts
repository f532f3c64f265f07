import { describe, expect, it } from 'vitest';
import {
  formatClockTime,
  formatDateTime,
  formatDeadline,
  addMonths,
  parseInstant,
  relativeDay,
  relativeTime,
  formatDuration,
  toLocalInput,
} from './time';
import { textsIn } from './i18n';

const now = new Date('2026-03-10T12:00:00Z');
const plus = (seconds: number) => new Date(now.getTime() + seconds * 1000);

describe('relativeTime', () => {
  it.each([
    [0, 'just now'],
    [-44, 'just now'],
    [-50, '1 min. ago'],
    [-3 * 60, '3 min. ago'],
    [38 * 60, 'in 38 min.'],
    [-7200, '2 hr. ago'],
    [86_400, 'tomorrow'],
    [-6 * 86_400, '6 days ago'],
    [-7 * 86_400, 'Mar 3'],
    [40 * 86_400, 'Apr 19'],
    [-400 * 86_400, '02/03/2025'],
  ])('%i seconds from now is "%s"', (seconds, words) => {
    expect(relativeTime(plus(seconds), now, 'en')).toBe(words);
  });

  it('includes the time of day in old dates on request', () => {
    expect(relativeTime(new Date(2025, 4, 11, 8, 5), now, 'en-GB', true)).toBe('11/05/2025, 08:05');
    expect(relativeTime(plus(-180), now, 'en', true)).toBe('3 min. ago');
  });

  it('rounds remaining time down, so that it is never overstated', () => {
    expect(relativeTime(plus(3599), now, 'en')).toBe('in 59 min.');
    expect(relativeTime(plus(2 * 3600 - 1), now, 'en')).toBe('in 1.9 hr.');
    expect(relativeTime(plus(11 * 3600 - 1), now, 'en')).toBe('in 10 hr.');
    expect(relativeTime(plus(-3599), now, 'en')).toBe('59 min. ago');
  });

  it('uses the UI language', () => {
    expect(relativeTime(plus(-10 * 86_400), now, 'de')).toBe('28. Feb.');
    expect(relativeTime(plus(-180), now, 'de')).toBe('vor 3 Min.');
  });
});

describe('formatClockTime', () => {
  it('includes the date only if it is not today', () => {
    const morning = new Date(2026, 2, 10, 9, 5);
    const noon = new Date(2026, 2, 10, 12, 0);
    expect(formatClockTime(morning, noon, 'de')).toBe('09:05');
    expect(formatClockTime(new Date(2026, 2, 9, 9, 5), noon, 'de')).toContain('09.03.2026');
  });
});

describe('instants', () => {
  it('parses only the format of the API', () => {
    expect(parseInstant('2026-03-10T12:00:00Z')).toEqual(now);
    expect(parseInstant('')).toBeNull();
    expect(parseInstant(null)).toBeNull();
    expect(parseInstant('soon')).toBeNull();
  });

  it('survives a round trip through a datetime-local input', () => {
    const at = new Date(2026, 0, 5, 7, 8);
    expect(toLocalInput(at)).toBe('2026-01-05T07:08');
    expect(parseInstant(toLocalInput(at))).toEqual(at);
  });

  it('shows date and time', () => {
    expect(formatDateTime(new Date(2026, 2, 10, 9, 5), 'en')).toContain('9:05');
  });
});

describe('formatDuration', () => {
  it.each([
    [0.2, '1 s'],
    [42, '42 s'],
    [90, '2 min'],
    [4800, '1 h 20 min'],
  ])('%d seconds', (seconds, words) => {
    expect(formatDuration(textsIn('en'), seconds)).toBe(words);
  });
});

describe('addMonths', () => {
  it.each([
    ['2026-04-03T09:00', 6, '2026-10-03T09:00'],
    ['2026-08-31T09:00', 6, '2027-02-28T09:00'],
    ['2026-12-20T09:00', 12, '2027-12-20T09:00'],
  ])('%s and %i months is %s', (at, months, later) => {
    expect(toLocalInput(addMonths(new Date(at), months))).toBe(later);
  });
});

it('counts days by the calendar', () => {
  const night = new Date(2026, 11, 25, 0, 36);
  expect(relativeTime(new Date(2026, 11, 27), night, 'en')).toBe('in 2 days');
  expect(relativeTime(new Date(2026, 11, 23, 23), night, 'en')).toBe('2 days ago');
  expect([25, 26, 27].map((day) => relativeDay(new Date(2026, 11, day), night, 'en'))).toEqual([
    'today',
    'tomorrow',
    'in 2 days',
  ]);
});

it.each([
  [-10, '1 min overdue'],
  [-59 * 60, '59 min overdue'],
  [-6.9 * 3600, '6 h overdue'],
  [-47 * 3600, '47 h overdue'],
  [-30 * 86_400, '30 days overdue'],
  [38 * 60, 'in 38 min.'],
  [6 * 86_400 - 2.5 * 3600, 'Mon 9:30 AM'],
  [7 * 86_400 - 3600, '03/17/2026'],
])('formats a deadline %i seconds from now as "%s"', (seconds, words) => {
  expect(formatDeadline(textsIn('en'), plus(seconds), now, 'en').replaceAll(/\s/g, ' ')).toBe(words);
});
