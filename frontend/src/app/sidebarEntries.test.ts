import { expect, it } from 'vitest';
import { navEntries, queues } from './features';
import { findCurrentEntry, groupOf } from './sidebarEntries';

it.each([
  [{ 'config.publish': true }, 'administration'],
  [{ 'config.publish': false }, 'more'],
  [{}, 'administration'],
])('lists the configuration for %o under %s', (may, group) => {
  expect(navEntries.filter(({ to }) => to === '/configuration').map((entry) => groupOf(entry, may))).toEqual([group]);
});

it.each([
  ['/tickets', { view: 'unassigned', q: 'vpn' }, { view: 'unassigned' }],
  ['/tickets', { view: 'all' }, undefined],
  ['/tickets/42', {}, undefined],
])('marks one entry for %s with %o', (path, search, marked) => {
  const entry = findCurrentEntry([...queues, ...navEntries], path, search);
  expect([entry?.to, entry?.search]).toEqual(['/tickets', marked]);
});

it.each([
  ['/licences/42', '/contracts'],
  ['/supplies', '/stock'],
])('keeps the parent of %s marked', (path, parent) => {
  expect(findCurrentEntry(navEntries, path, {})?.to).toBe(parent);
});
