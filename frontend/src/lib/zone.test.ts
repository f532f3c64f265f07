import { afterEach, describe, expect, it } from 'vitest';
import { storedDateToInstant, storedDateToDay } from './dateOnly';
import { dayOf, withDay, startOfDay } from './days';
import { formatClockTime, formatDate, formatDateTime, fromLocalInput, toLocalInput } from './time';
import { adoptZone, browserZone, siteZone } from './zone';

afterEach(() => {
  adoptZone(undefined);
});

describe('times', () => {
  it.each([
    ['America/Los_Angeles', '2026-09-30T15:30', '30/09/2026, 15:30'],
    ['Europe/Berlin', '2026-10-01T00:30', '01/10/2026, 00:30'],
    ['Asia/Kathmandu', '2026-10-01T04:15', '01/10/2026, 04:15'],
    ['Pacific/Auckland', '2026-10-01T11:30', '01/10/2026, 11:30'],
  ])('are shown and read in the zone of a site in %s', (zone, typed, shown) => {
    adoptZone(zone);
    const at = new Date('2026-09-30T22:30:00Z');
    expect([toLocalInput(at), formatDateTime(at, 'en-GB'), dayOf(at)]).toEqual([typed, shown, typed.slice(0, 10)]);
    expect(fromLocalInput(typed)).toEqual(at);
  });

  it('follow the site through its changes of daylight saving time', () => {
    adoptZone('Europe/Berlin');
    expect(fromLocalInput('2026-03-29T02:30')).toEqual(new Date('2026-03-29T01:30:00Z'));
    expect(fromLocalInput('2026-10-25T02:30')).toEqual(new Date('2026-10-25T00:30:00Z'));
    expect(withDay(new Date('2026-03-28T13:30:00Z'), '2026-03-29')).toEqual(new Date('2026-03-29T12:30:00Z'));
    adoptZone('America/Santiago'); // has no midnight on this day
    expect(dayOf(startOfDay('2026-09-06'))).toBe('2026-09-06');
  });

  it('count as today by the calendar of the site', () => {
    adoptZone('Pacific/Auckland');
    expect(formatClockTime(new Date('2026-03-09T20:00:00Z'), new Date('2026-03-10T03:00:00Z'), 'en-GB')).toBe('09:00');
  });

  it("use the browser's zone when it does not know the site's", () => {
    adoptZone('Mars/Olympus_Mons');
    expect(siteZone()).toBe(browserZone());
  });
});

describe('a date without a time', () => {
  const midnights = ['2026-03-10T07:00:00Z', '2026-03-09T23:00:00Z', '2026-03-09T11:00:00Z', '2026-03-10'];

  it.each(['America/Los_Angeles', 'Europe/Berlin', 'Pacific/Auckland'])('is the same day in %s', (zone) => {
    adoptZone(zone);
    for (const stored of midnights) {
      expect(storedDateToDay(new Date(stored))).toBe('2026-03-10');
      expect(formatDate(storedDateToInstant(new Date(stored)), 'en-GB')).toBe('10/03/2026');
    }
  });
});
