import { expect, it } from 'vitest';
import type { FieldMeta, KindDetail } from '@/bridge/api.gen';
import { makeField } from '@test/world';
import { formFields } from '../form/formFields';
import { groupFields } from './groupFields';

const defined = (name: string, part: Partial<FieldMeta> = {}): FieldMeta => ({
  name,
  label: name,
  type: 'text',
  rule: 'register',
  required: false,
  readOnly: false,
  ...part,
});

const problem: KindDetail = {
  shared: false,
  templates: [],
  name: 'problem',
  label: 'Problem',
  title: 'title',
  many: 'Problems',
  asked: ['title'],
  fields: [
    defined('number', { rule: 'number' }),
    defined('title', { required: true }),
    defined('description', { type: 'markdown' }),
    defined('status', { type: 'choice', rule: 'state' }),
    defined('impact', { type: 'choice' }),
    defined('priority', { type: 'choice', readOnly: true }),
    defined('owner', { type: 'ref', target: 'person' }),
    defined('notes', { type: 'entry', rule: 'list' }),
    defined('cause', { type: 'markdown' }),
    defined('fix', { type: 'markdown' }),
    defined('resolution_code', { type: 'choice', aside: true }),
    defined('hold_reason'),
    defined('vendor'),
    defined('contract'),
    defined('closed_at', { type: 'instant', readOnly: true }),
  ],
  states: [
    {
      key: 'new',
      label: 'New',
      phase: 'open',
      initial: true,
      steps: [{ to: 'resolved', label: 'Resolve', required: ['resolution_code'] }],
    },
  ],
  filters: ['status', 'owner', 'impact', 'resolution_code'],
  sorts: [],
  dates: [],
  figures: [],
  count: 0,
  may: { create: true, edit: true, import: true },
  traits: ['prioritised'],
};

const fieldWithValue = (name: string, value: string | null = null) => {
  const { type, rule, readOnly } = problem.fields.find((one) => one.name === name) ?? defined(name);
  return makeField(name, { type, rule, readOnly, value });
};
const names = (fields: readonly { name: string }[]) => fields.map((one) => one.name);

it('shows filled and key fields and collapses the rest', () => {
  const groups = groupFields(
    [
      ...problem.fields.map((one) => fieldWithValue(one.name)).filter((one) => one.name !== 'fix'),
      fieldWithValue('fix', 'New pump'),
    ],
    problem,
  );
  expect(names(groups.texts)).toEqual(['description', 'fix']);
  expect(names(groups.emptyTexts)).toEqual(['cause']);
  expect(names(groups.people)).toEqual(['owner']);
  expect(names(groups.details)).toEqual(['impact']);
  expect(names(groups.more)).toEqual(['resolution_code', 'hold_reason', 'vendor', 'contract']);
});

it('shows applicable conditional fields and watchers without expanding', () => {
  const disk = defined('own_disk', { shownWhen: [{ field: 'class', values: ['laptop'] }] });
  const watchers = defined('watchers', { type: 'ref', rule: 'set', target: 'person' });
  const asset: KindDetail = { ...problem, fields: [...problem.fields, defined('class'), disk, watchers] };
  const shown = (value: string) =>
    groupFields(
      [makeField('class', { value }), makeField('own_disk'), makeField('watchers', { type: 'ref', value: [] })],
      asset,
    );
  expect(names(shown('laptop').details)).toEqual(['class', 'own_disk']);
  expect(names(shown('laptop').people)).toEqual(['watchers']);
  expect(names([...shown('screen').details, ...shown('screen').more])).toEqual(['class']);
  expect(formFields(asset).first).toContain('own_disk');
});

it('puts key fields first in the form and collapses those for later transitions', () => {
  expect(formFields(problem)).toEqual({
    first: ['title', 'description', 'impact', 'owner'],
    more: ['cause', 'fix', 'resolution_code', 'vendor', 'contract'],
    required: ['title'],
  });
});
