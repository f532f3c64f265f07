import { expect, it } from 'vitest';
import type { ClockNotice } from '@/bridge/api.gen';
import { untold } from './slaNotifications';

const at = (id: string, when: string): ClockNotice => ({
  id,
  record: { id: 't', kind: 'incident', title: 'VPN drops' },
  clock: 'resolution',
  label: 'Resolution',
  step: '75%',
  at: when,
});

it('tells each step of a clock once, and none that is long past', () => {
  const now = Date.parse('2027-01-04T10:00:00Z');
  const notices = [at('a', '2027-01-04T09:50:00Z'), at('b', '2027-01-03T09:50:00Z')];
  expect(untold(notices, now).map(({ id }) => id)).toEqual(['a']);
  expect(untold(notices, now)).toEqual([]);
  expect(untold([...notices, at('c', '2027-01-04T10:00:00Z')], now).map(({ id }) => id)).toEqual(['c']);
});
