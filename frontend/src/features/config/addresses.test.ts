import { expect, it } from 'vitest';
import { addressOf, linkedAddress, pages, pathAt } from './addresses';
import { topics } from './topicList';

it.each([
  ['categories.yaml', '/configuration/categories'],
  ['calendars/', '/configuration/calendars'],
  ['calendars/office.yaml', '/configuration/calendars/office'],
  ['levels/standard.yaml', '/configuration/sla/options/standard'],
  ['workflows/kinds/problem.yaml', '/configuration/workflows/kinds/problem'],
  ['changes/periods/period-1.yaml', '/configuration/maintenance-windows/period-1'],
])('%s has the address %s, which leads back to it', (path, to) => {
  expect(addressOf(path)).toEqual({ to, search: {} });
  const [topic = '', ...rest] = to.split('/').slice(2);
  const [entry, folder] = rest.reverse();
  const params = { topic, ...(entry === undefined ? {} : { entry }), ...(folder === undefined ? {} : { folder }) };
  expect(pathAt(params)).toBe(path);
});

it('opens a file without a topic, or with a dot in its name, under All files', () => {
  expect(addressOf('roles.yaml', 3)).toEqual({
    to: pages.files,
    search: { file: 'roles.yaml', view: 'yaml', line: '3' },
  });
  expect(addressOf('sla/v1.2.yaml')).toEqual({ to: pages.files, search: { file: 'sla/v1.2.yaml' } });
});

it('finds nothing at an unknown address', () => {
  expect(pathAt({ topic: 'nothing' })).toBeUndefined();
  expect(pathAt({ topic: 'categories', entry: 'hardware' })).toBeUndefined();
  expect(pathAt({ topic: 'sla', folder: 'kinds', entry: 'standard' })).toBeUndefined();
});

it('follows links that name a file or a tab', () => {
  expect(linkedAddress('', '')).toBeUndefined();
  expect(linkedAddress('forms/', '')?.to).toBe('/configuration/request-forms');
  expect(linkedAddress('', 'history')?.to).toBe(pages.history);
  expect(linkedAddress('runbooks/a.md', 'runbooks')).toEqual({ to: pages.runbooks, search: { file: 'runbooks/a.md' } });
});

it('gives no two pages the same address', () => {
  const all = [...topics.map(({ path }) => addressOf(path).to), ...Object.values(pages)];
  expect(new Set(all).size).toBe(all.length);
});
