import { expect, it } from 'vitest';
import type { SLANotice } from '@/bridge/api.gen';
import { takeUndelivered } from './slaNotifications';

const at = (id: string, when: string): SLANotice => ({
  id,
  record: { id: 't', kind: 'incident', title: 'VPN drops' },
  clock: 'resolution',
  label: 'Resolution',
  step: '75%',
  summary: 'Resolution: 75% of the time used',
  at: when,
});

it('delivers each SLA notification once and skips old ones', () => {
  const now = Date.parse('2027-01-04T10:00:00Z');
  const notices = [at('a', '2027-01-04T09:50:00Z'), at('b', '2027-01-03T09:50:00Z')];
  expect(takeUndelivered(notices, now).map(({ id }) => id)).toEqual(['a']);
  expect(takeUndelivered(notices, now)).toEqual([]);
  expect(takeUndelivered([...notices, at('c', '2027-01-04T10:00:00Z')], now).map(({ id }) => id)).toEqual(['c']);
});
