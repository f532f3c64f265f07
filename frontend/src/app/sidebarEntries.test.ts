import { expect, it } from 'vitest';
import { navEntries, queues } from './features';
import { addressOf, findCurrentEntry, groupOf } from './sidebarEntries';

it.each([
  [{ 'change.edit': true }, 'changes'],
  [{ 'change.edit': false }, undefined],
  [{}, 'changes'],
])('lists the changes for %o under %s', (may, group) => {
  expect(navEntries.filter(({ to }) => to === '/changes').map((entry) => groupOf(entry, may))).toEqual([group]);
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
  ['/people/site/42', '/sites'],
  ['/people/team/42', '/people'],
])('keeps the parent of %s marked', (path, parent) => {
  expect(findCurrentEntry(navEntries, path, {})?.to).toBe(parent);
});

it('shows the daily screens outside the groups', () => {
  const onTop = navEntries.filter((entry) => groupOf(entry, {}) === 'top').map(addressOf);
  expect(onTop).toEqual(['/my-work', '/inbox', '/jobs', '/tickets', '/assets', '/knowledge', '/continuity']);
});

it.each([
  ['/stock', { pinned: true }, 'top'],
  ['/stock', { pinned: false }, 'assets'],
  ['/stock', { pinned: true, hidden: true }, undefined],
  ['/assets', { pinned: false }, 'more'],
  ['/assets', { hidden: false }, 'top'],
  ['/configuration', { pinned: true }, 'top'],
])('lists %s with the choice %o under %s', (address, choice, group) => {
  const entries = navEntries.filter((entry) => addressOf(entry) === address);
  expect(entries.map((entry) => groupOf(entry, { 'config.publish': false }, choice))).toEqual([group]);
});

it('tells every entry apart by its address', () => {
  const addresses = [...queues, ...navEntries].map(addressOf);
  expect([...new Set(addresses)]).toEqual(addresses);
});
