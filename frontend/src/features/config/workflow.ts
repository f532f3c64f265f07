import { groupsOf, type Group, keyFor, textOf, withValue } from './formValue';

/** A transition as drawn: an SVG path between the rows of two states. */
export interface Arc {
  from: number;
  to: number;
  path: string;
}

export const rowHeight = 46;
/** The room in pixels for the widest arc on each side of the states. */
export const sideWidth = 52;

/** Returns how far an arc extends sideways. Longer arcs extend further, so that shorter ones nest inside them. */
const arcDepth = (rows: number, maxRows: number): number =>
  12 + ((sideWidth - 16) * (rows - 1)) / Math.max(1, maxRows - 1);

/**
 * Lays out the transitions beside the states, which are stacked in file order: forward ones on the right, backward ones on the left.
 * `width` is the width of a state in pixels.
 */
export function arcsOf(value: Group, width: number): Arc[] {
  const states = groupsOf(value, 'states').map((state) => textOf(state, 'key'));
  const transitions = groupsOf(value, 'transitions')
    .map((transition) => ({
      from: states.indexOf(textOf(transition, 'from')),
      to: states.indexOf(textOf(transition, 'to')),
    }))
    .filter(({ from, to }) => from >= 0 && to >= 0 && from !== to);
  const maxRows = Math.max(1, ...transitions.map(({ from, to }) => Math.abs(from - to)));
  return transitions.map(({ from, to }) => {
    const forward = to > from;
    const x = sideWidth + (forward ? width : 0);
    const out = (forward ? 1 : -1) * arcDepth(Math.abs(from - to), maxRows) * 1.33;
    const middle = (row: number) => row * rowHeight + rowHeight / 2;
    const [begin, end] = [middle(from) + (forward ? 5 : -5), middle(to) + (forward ? -5 : 5)];
    const round = (n: number) => String(Math.round(n));
    return {
      from,
      to,
      path: `M${round(x)} ${round(begin)}C${round(x + out)} ${round(begin)} ${round(x + out)} ${round(end)} ${round(x)} ${round(end)}`,
    };
  });
}

const updateMatching = (
  value: Group,
  name: string,
  matches: (item: Group) => boolean,
  next: (item: Group) => Group,
): Group => ({
  ...value,
  [name]: groupsOf(value, name).map((item) => (matches(item) ? next(item) : item)),
});

export const withState = (value: Group, key: string, name: string, next: unknown): Group =>
  updateMatching(
    value,
    'states',
    (state) => textOf(state, 'key') === key,
    (state) => withValue(state, name, next),
  );

/** Makes the given state the only initial state. */
export const withInitial = (value: Group, key: string): Group => ({
  ...value,
  states: groupsOf(value, 'states').map((state) => withValue(state, 'initial', textOf(state, 'key') === key)),
});

export function withNewState(value: Group, label: string): { value: Group; key: string } {
  const states = groupsOf(value, 'states');
  const key = keyFor(
    label,
    states.map((state) => textOf(state, 'key')),
  );
  return { key, value: { ...value, states: [...states, { key, label, phase: 'open' }] } };
}

/** Removes a state and all transitions to and from it. */
export const withoutState = (value: Group, key: string): Group => ({
  ...value,
  states: groupsOf(value, 'states').filter((state) => textOf(state, 'key') !== key),
  transitions: groupsOf(value, 'transitions').filter(
    (transition) => textOf(transition, 'from') !== key && textOf(transition, 'to') !== key,
  ),
});

const isTransition = (from: string, to: string) => (transition: Group) =>
  textOf(transition, 'from') === from && textOf(transition, 'to') === to;

export const withStep = (value: Group, from: string, to: string, name: string, next: unknown): Group =>
  updateMatching(value, 'transitions', isTransition(from, to), (transition) => withValue(transition, name, next));

export const withoutStep = (value: Group, from: string, to: string): Group => ({
  ...value,
  transitions: groupsOf(value, 'transitions').filter((transition) => !isTransition(from, to)(transition)),
});

/** Adds a transition after the others from the same state, labelled with the name of its target state. */
export function withNewStep(value: Group, from: string, to: string): Group {
  const transitions = groupsOf(value, 'transitions');
  const target = groupsOf(value, 'states').find((state) => textOf(state, 'key') === to) ?? {};
  const last = transitions.findLastIndex((transition) => textOf(transition, 'from') === from);
  const at = last < 0 ? transitions.length : last + 1;
  return {
    ...value,
    transitions: [...transitions.slice(0, at), { from, to, label: textOf(target, 'label') }, ...transitions.slice(at)],
  };
}
