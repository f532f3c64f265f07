import { expect, it } from 'vitest';
import { textsIn } from '@/lib/i18n';
import { describeChanges } from './changeWords';

it.each([
  ['interface/modules.yaml', { finance: true }, { finance: false }, ['Finance is switched off.']],
  ['macros/a.yaml', { label: 'Old' }, { label: 'New' }, ['Name changes from “Old” to “New”.']],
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
