import { expect, it } from 'vitest';
import { groupsOf, textOf } from './formValue';
import { arcsOf, sideWidth, withInitial, withNewState, withNewStep, withoutState, withoutStep } from './workflow';

const cycle = {
  states: [
    { key: 'new', label: 'New', phase: 'open', initial: true },
    { key: 'held', label: 'On hold', phase: 'paused' },
    { key: 'done', label: 'Done', phase: 'closed' },
  ],
  transitions: [
    { from: 'new', to: 'held', label: 'Hold' },
    { from: 'held', to: 'new', label: 'Resume' },
    { from: 'new', to: 'gone', label: 'Lose' },
  ],
};
const steps = (value: object) =>
  groupsOf({ ...value }, 'transitions').map((step) => `${textOf(step, 'from')}>${textOf(step, 'to')}`);

it('draws steps forward on the right and back on the left, and none to a state that is not there', () => {
  const arcs = arcsOf(cycle, 100);
  expect(arcs.map(({ from, to }) => [from, to])).toEqual([
    [0, 1],
    [1, 0],
  ]);
  expect(arcs[0]?.path.startsWith(`M${String(sideWidth + 100)} `)).toBe(true);
  expect(arcs[1]?.path.startsWith(`M${String(sideWidth)} `)).toBe(true);
  const xs = arcs.flatMap(({ path }) => [...path.matchAll(/[MC ](-?\d+) -?\d+/g)].map((found) => Number(found[1])));
  expect(Math.min(...xs)).toBeGreaterThanOrEqual(0);
});

it('gives a new state a key of its own, and takes the steps of one that goes', () => {
  const made = withNewState(cycle, 'On hold');
  expect(made.key).toBe('on_hold');
  expect(withNewState(made.value, 'On hold').key).toBe('on_hold_2');
  expect(steps(withoutState(cycle, 'held'))).toEqual(['new>gone']);
});

it('puts a new step behind the others from its state, named after where it leads', () => {
  const next = withNewStep(cycle, 'new', 'done');
  expect(steps(next)).toEqual(['new>held', 'held>new', 'new>gone', 'new>done']);
  expect(groupsOf(next, 'transitions').at(-1)).toEqual({ from: 'new', to: 'done', label: 'Done' });
  expect(steps(withoutStep(next, 'new', 'held'))).toEqual(['held>new', 'new>gone', 'new>done']);
});

it('lets new records begin in one state', () => {
  expect(
    groupsOf(withInitial(cycle, 'held'), 'states')
      .filter((state) => state['initial'] === true)
      .map((state) => textOf(state, 'key')),
  ).toEqual(['held']);
});
