import { expect, it } from 'vitest';
import { applicableAreas } from './permissions';

const verbs = ['create', 'edit', 'assign', 'resolve', 'override'];
const area = (key: string) => ({
  key,
  label: key,
  canInherit: true,
  rights: verbs.map((verb) => ({ name: `${key}.${verb}`, label: verb, holders: {} })),
});
const state = (phase: string) => ({ key: phase, label: phase, phase, initial: false, steps: [] });

it('leaves out the permissions that a record type has no use for', () => {
  const areas = applicableAreas(['ticket', 'problem', 'task', 'exchange_rate'].map(area), [
    { name: 'problem', states: [state('resolved')], traits: ['staffed', 'prioritised'] },
    { name: 'task', states: [state('closed')], traits: ['staffed'] },
    { name: 'exchange_rate', states: [], traits: [] },
  ]);
  expect(areas.map(({ rights }) => rights.map(({ label }) => label))).toEqual([
    verbs,
    verbs,
    ['create', 'edit', 'assign'],
    ['create', 'edit'],
  ]);
});
