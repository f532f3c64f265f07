import { expect, it } from 'vitest';
import type { VisitView } from '@/bridge/api.gen';
import { textsIn } from '@/lib/i18n';
import { isVisitInProgress, formatMinutes, nextStep } from './steps';

const visit = (times: Partial<Pick<VisitView, 'setOff' | 'arrived' | 'left'>>): VisitView => ({
  id: 'v',
  technician: null,
  mine: true,
  setOff: null,
  arrived: null,
  left: null,
  travel: 0,
  work: 0,
  parts: [],
  done: '',
  pending: false,
  ...times,
});
const at = '2026-12-14T09:00:00Z';

it('goes from departure to arrival to leaving, then starts a new visit', () => {
  expect(nextStep(null)).toBe('set_off_at');
  expect(nextStep(visit({ setOff: at }))).toBe('arrived_at');
  expect(nextStep(visit({ arrived: at }))).toBe('left_at');
  expect(nextStep(visit({ arrived: at, left: at }))).toBe('set_off_at');
  expect([null, visit({ setOff: at }), visit({ left: at })].map(isVisitInProgress)).toEqual([false, true, false]);
});

it('formats minutes as hours and minutes', () => {
  expect([0, 25, 60, 65].map((minutes) => formatMinutes(textsIn('en'), minutes))).toEqual([
    '',
    '25 min',
    '1 h',
    '1 h 5 min',
  ]);
});
