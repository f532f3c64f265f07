import { expect, test } from 'vitest';
import { isSuperseded, mergePages } from './openPages';

const pushed = {
  id: 'second',
  incident: 'a',
  at: '2026-10-01T03:15:00Z',
  title: 'P1 INC-1: Down',
  text: '',
  receivedAt: 1000,
};
const downloaded = {
  id: 'first',
  at: '2026-10-01T03:00:00Z',
  record: { id: 'a', kind: 'incident', number: 'INC-1', title: 'Down' },
  priority: '1',
  priorityLabel: 'Critical',
  descriptionHtml: '',
};

test('a pushed page stays until a later sync can know of it', () => {
  expect(isSuperseded(pushed, [downloaded], 500)).toBe(false);
  expect(isSuperseded(pushed, [downloaded], 1500)).toBe(true);
  expect(isSuperseded(pushed, [], 1500)).toBe(false);
  expect(isSuperseded({ ...pushed, acknowledgedAt: 1200 }, [], 1500)).toBe(true);
  expect(isSuperseded({ ...pushed, acknowledgedAt: 2000 }, [], 1500)).toBe(false);
  expect(isSuperseded(pushed, [], 60_000)).toBe(true);
  expect(isSuperseded({ ...pushed, isWithheld: true }, [], 60_000)).toBe(false);
});

test('an incident is shown once, with its newest page and its downloaded facts', () => {
  expect(mergePages([downloaded], [pushed])).toMatchObject([{ id: 'second', title: 'INC-1 Down', downloaded }]);
  expect(mergePages([downloaded], [{ ...pushed, at: '2026-10-01T02:00:00Z' }])).toMatchObject([{ id: 'first' }]);
});
