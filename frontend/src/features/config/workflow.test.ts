import { expect, it } from 'vitest';
import { getMappings, getString } from './formValue';
import {
  layOutArcs,
  sideWidth,
  withInitial,
  withNewState,
  withNewTransition,
  withoutState,
  withoutTransition,
} from './workflow';

const workflow = {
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
const transitions = (value: object) =>
  getMappings({ ...value }, 'transitions').map(
    (transition) => `${getString(transition, 'from')}>${getString(transition, 'to')}`,
  );

it('draws forward transitions on the right and backward ones on the left, and skips those to unknown states', () => {
  const arcs = layOutArcs(workflow, 100);
  expect(arcs.map(({ from, to }) => [from, to])).toEqual([
    [0, 1],
    [1, 0],
  ]);
  expect(arcs[0]?.path.startsWith(`M${String(sideWidth + 100)} `)).toBe(true);
  expect(arcs[1]?.path.startsWith(`M${String(sideWidth)} `)).toBe(true);
  const xs = arcs.flatMap(({ path }) => [...path.matchAll(/[MC ](-?\d+) -?\d+/g)].map((found) => Number(found[1])));
  expect(Math.min(...xs)).toBeGreaterThanOrEqual(0);
});

it("gives a new state a unique key, and removes a state's transitions with it", () => {
  const added = withNewState(workflow, 'On hold');
  expect(added.key).toBe('on_hold');
  expect(withNewState(added.value, 'On hold').key).toBe('on_hold_2');
  expect(transitions(withoutState(workflow, 'held'))).toEqual(['new>gone']);
});

it('inserts a new transition after the others from its state and labels it with the target state', () => {
  const next = withNewTransition(workflow, 'new', 'done');
  expect(transitions(next)).toEqual(['new>held', 'held>new', 'new>gone', 'new>done']);
  expect(getMappings(next, 'transitions').at(-1)).toEqual({ from: 'new', to: 'done', label: 'Done' });
  expect(transitions(withoutTransition(next, 'new', 'held'))).toEqual(['held>new', 'new>gone', 'new>done']);
});

it('keeps exactly one initial state', () => {
  expect(
    getMappings(withInitial(workflow, 'held'), 'states')
      .filter((state) => state['initial'] === true)
      .map((state) => getString(state, 'key')),
  ).toEqual(['held']);
});
