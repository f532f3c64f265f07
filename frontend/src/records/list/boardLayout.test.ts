import { expect, it } from 'vitest';
import { inPhaseOrder, isCrowded } from './boardLayout';

const columns = Object.entries({
  new: 'open',
  rejected: 'paused',
  in_progress: 'open',
  closed: 'closed',
  on_hold: 'paused',
}).map(([key, phase]) => ({ key, phase, count: 0 }));

it('puts the open statuses first', () => {
  expect(inPhaseOrder(columns).map(({ key }) => key)).toEqual(['new', 'in_progress', 'rejected', 'on_hold', 'closed']);
});

it('keeps the order of columns that are not statuses', () => {
  const teams = [{ count: 2 }, { count: 1 }];
  expect(inPhaseOrder(teams)).toEqual(teams);
});

it('collapses empty columns only if not all columns fit', () => {
  expect([isCrowded(columns), isCrowded(columns.slice(1))]).toEqual([true, false]);
});
