import { expect, it } from 'vitest';
import type { Meta } from '@/bridge/api.gen';
import { textsIn } from '@/lib/i18n';
import { auditableKinds, describeSampleSource, sampleSourceOptions } from './sampleSources';

const t = textsIn('en');
const meta: Meta = {
  sites: [],
  kinds: [
    { name: 'risk', label: 'Risk', many: 'Risks', title: 'title', shared: true, fields: [] },
    {
      name: 'change',
      label: 'Change',
      many: 'Changes',
      title: 'title',
      shared: true,
      fields: [{ name: 'status', label: 'Status', type: 'choice', rule: 'state', readOnly: false, required: false }],
    },
  ],
};

it.each([
  ['change', 'Changes'],
  ['change status:closed', 'Changes · Status: Closed'],
  ['Risks colour:red', 'Risks · colour:red'],
  ['unknown status:closed', 'unknown status:closed'],
])('describes the sample source "%s" as "%s"', (source, words) => {
  expect(describeSampleSource(t, meta, source)).toBe(words);
});

it('offers record types, or the typed filter with the name of its record type', () => {
  const values = (typed: string) =>
    sampleSourceOptions(t, meta, ['risk', 'change'], ['risk'], typed).map(({ value }) => value);
  expect(values('')).toEqual(['change', 'risk']);
  expect(values('Changes status:closed')).toEqual(['risk', 'change status:closed']);
});

it('leaves out the record types that the program keeps for itself', () => {
  const kinds = [
    { name: 'change', traits: ['numbered'] },
    { name: 'delivery', traits: ['operating', 'clerical'] },
    { name: 'repository', traits: [] },
  ];
  expect(auditableKinds(kinds)).toEqual(['change']);
});
