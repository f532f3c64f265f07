import { afterEach, expect, it } from 'vitest';
import type { DispatchJob } from '@/bridge/api.gen';
import { adoptZone } from '@/lib/zone';
import { daySlot, formatDatedSlot, hourMs, hoursOf, layOutVisits, positionIn, proposedStart, snapSlot } from './slots';

afterEach(() => {
  adoptZone(undefined);
});

const at = (time: string) => `2026-12-01T${time}:00Z`;
const job = (id: string, start: string, end: string, statusPhase = 'open'): DispatchJob => ({
  id,
  kind: 'incident',
  title: id,
  statusPhase,
  start: at(start),
  end: at(end),
  due: null,
  site: 'LYO',
  place: '',
  assignee: null,
  priority: '',
  priorityLabel: '',
  pending: false,
  conflicts: 0,
});

it('gives the days on which the clocks change 23 and 25 hours', () => {
  adoptZone('Europe/Paris');
  expect(['2026-03-29', '2026-06-01', '2026-10-25'].map((day) => hoursOf(daySlot(day)).length)).toEqual([23, 24, 25]);
  const noon = Date.parse('2026-10-25T12:00:00+01:00');
  expect(positionIn(daySlot('2026-10-25'), { start: noon, end: noon + hourMs })).toEqual({
    left: '52.000%',
    width: '4.000%',
  });
});

it('snaps to quarters of an hour and keeps a visit on the day', () => {
  adoptZone('UTC');
  const start = (time: string) => new Date(snapSlot(daySlot('2026-12-01'), Date.parse(time), hourMs).start);
  expect(start(at('09:08'))).toEqual(new Date(at('09:15')));
  expect(start(at('23:59'))).toEqual(new Date(at('23:45')));
  expect(start('2026-11-30T20:00:00Z')).toEqual(new Date('2026-11-30T23:15:00Z'));
});

it('stacks short visits to make room for their titles, and marks overlapping ones, but not adjacent or finished ones', () => {
  const bars = layOutVisits([
    job('a', '09:00', '10:00'),
    job('b', '09:30', '11:00'),
    job('c', '11:00', '12:00'),
    job('d', '11:00', '12:00', 'resolved'),
  ]);
  expect(bars.map(({ lane }) => lane)).toEqual([0, 1, 2, 3]);
  expect(bars.map(({ isOverlapping }) => isOverlapping)).toEqual([true, true, false, false]);
});

it('reuses a lane after a long visit, or after the title of a short one', () => {
  const bars = layOutVisits([job('a', '08:00', '10:00'), job('b', '10:00', '11:00'), job('c', '13:00', '14:00')]);
  expect(bars.map(({ lane }) => lane)).toEqual([0, 0, 0]);
  expect(bars.map(({ hasTitleBeside }) => hasTitleBeside)).toEqual([false, true, true]);
});

it.each([
  ['2026-12-01', '06:00', '2026-12-01T09:00'],
  ['2026-12-01', '13:05', '2026-12-01T14:15'],
  ['2026-12-01', '22:50', '2026-12-02T00:00'],
  ['2026-12-02', '13:05', '2026-12-02T09:00'],
  ['2026-11-30', '13:05', '2026-12-01T14:15'],
])('proposes no past time for %s at %s UTC', (day, now, want) => {
  adoptZone('Europe/Paris');
  expect(proposedStart(day, new Date(at(now)))).toBe(want);
});

it('gives the date of a visit in the zone of the site', () => {
  adoptZone('Europe/Paris');
  const start = Date.parse(at('23:30'));
  expect(formatDatedSlot({ start, end: start + hourMs }, 'de')).toMatch(/^2\. Dez\. 2026, 0?0:30\W+0?1:30/);
});
