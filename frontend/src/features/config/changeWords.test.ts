import { expect, it } from 'vitest';
import { textsIn } from '@/lib/i18n';
import { describeChanges } from './changeWords';

it.each([
  ['interface/modules.yaml', { finance: true }, { finance: false }, ['Switched off: Finance.']],
  ['macros/a.yaml', { label: 'Old' }, { label: 'New' }, ['Macro name changes from “Old” to “New”.']],
  ['sla/a.yaml', { tags: ['a', 'b'] }, { tags: ['b', 'c'] }, ['Tags: “a” is removed.', 'Tags: “c” is added.']],
  ['sla/a.yaml', { tags: ['a', 'b'] }, { tags: ['b', 'a'] }, ['Tags: the order changes.']],
  [
    'categories.yaml',
    { categories: [{ key: 'net', label: 'Net' }] },
    { categories: [{ key: 'net', label: 'Network' }] },
    ['Categories › Net › Name changes from “Net” to “Network”.'],
  ],
  ['branding/branding.yaml', {}, { logo: 'x'.repeat(500) }, ['Logo changes.']],
  ['branding/branding.yaml', { name: 'A' }, { name: 'A' }, []],
])('describes an edit of %s from %j to %j', (path, before, after, lines) => {
  expect(describeChanges(textsIn('en'), path, before, after)).toEqual(lines);
});

it('names the priority and the target of an SLA policy', () => {
  const policy = (resolution: string) => ({ promises: [{ priority: '2', first_response: '30 minutes', resolution }] });
  const [line, ...others] = describeChanges(textsIn('en'), 'sla/a.yaml', policy('8 hours'), policy('6 hours'), [
    { key: '2', label: 'High' },
  ]);
  expect([line, others]).toEqual([
    expect.stringMatching(/ › High › Resolution changes from “8 hours” to “6 hours”\.$/),
    [],
  ]);
});
