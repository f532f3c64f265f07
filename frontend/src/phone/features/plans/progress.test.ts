import { expect, test } from 'vitest';
import type { PhoneEvent, TimelineLine } from '@/bridge/api.gen';
import { currentSteps, progressOf } from './progress';

const declared = '2026-03-01T09:00:00Z';
const ref = (id: string) => ({ id, title: id, kind: '' });
const contact = (id: string) => ({ person: ref(id), phone: '', stale: false });
const roles = [{ role: ref('lead'), holder: contact('ana'), deputy: contact('ben'), hotline: '', depth: 0 }];
const steps = [
  { key: 'decide', answers: ['Intact', 'Damaged'] },
  { key: 'restore', after: ['decide'], onlyIf: [{ decision: 'decide', answer: 'Damaged' }] },
  { key: 'test', after: ['restore'] },
].map((step) => ({ ...step, title: '', minutes: 10, role: 'lead' }));
const line = (step: number, what: TimelineLine['what'], answer = '') => ({
  id: '',
  at: declared,
  by: ref('ana'),
  step,
  what,
  answer,
  text: '',
});

function seenByDeputy(progress: TimelineLine[], minutes = 0) {
  const event = { declared, deputyMinutes: 15, steps, progress } as PhoneEvent;
  return progressOf(event, { person: 'ben', roles, now: Date.parse(declared) + minutes * 60_000 });
}

const dispute = [line(1, 'done', 'Intact'), line(1, 'done', 'Damaged')];

test.each([
  ['ready waiting waiting', []],
  ['begun left_out waiting', [line(1, 'begun'), line(2, 'skipped')]],
  ['done left_out ready', [line(1, 'skipped'), line(1, 'done', 'Intact')]],
  ['done ready waiting', dispute],
  ['ready done ready', [line(2, 'done')]],
])('the steps are %s', (statuses, progress) => {
  expect(seenByDeputy(progress).map(({ standing }) => standing)).toEqual(statuses.split(' '));
});

test('the deputy gets a step that was not started in time, and everybody gets a disputed decision', () => {
  const situations = [
    seenByDeputy([], 14),
    seenByDeputy([], 15),
    seenByDeputy([line(1, 'begun')], 15),
    seenByDeputy(dispute),
  ];
  expect(situations.map((all) => currentSteps(all).map(({ key }) => key))).toEqual([[], ['decide'], [], ['decide']]);
});
