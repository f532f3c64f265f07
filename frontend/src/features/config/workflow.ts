import { getMappings, type Mapping, uniqueKey, getString, withValue } from './formValue';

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
export function layOutArcs(value: Mapping, width: number): Arc[] {
  const states = getMappings(value, 'states').map((state) => getString(state, 'key'));
  const transitions = getMappings(value, 'transitions')
    .map((transition) => ({
      from: states.indexOf(getString(transition, 'from')),
      to: states.indexOf(getString(transition, 'to')),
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

/** Returns a copy in which `next` is applied to the matching items of the list under `name`. */
const updateMatching = (
  value: Mapping,
  name: string,
  matches: (item: Mapping) => boolean,
  next: (item: Mapping) => Mapping,
): Mapping => ({
  ...value,
  [name]: getMappings(value, name).map((item) => (matches(item) ? next(item) : item)),
});

/** Returns the workflow with one setting of a state replaced; an empty value removes the setting. */
export const withState = (value: Mapping, key: string, name: string, next: unknown): Mapping =>
  updateMatching(
    value,
    'states',
    (state) => getString(state, 'key') === key,
    (state) => withValue(state, name, next),
  );

/** Makes the given state the only initial state. */
export const withInitial = (value: Mapping, key: string): Mapping => ({
  ...value,
  states: getMappings(value, 'states').map((state) => withValue(state, 'initial', getString(state, 'key') === key)),
});

/** Appends a state in the open phase, and returns the new workflow and the key that was derived from the label. */
export function withNewState(value: Mapping, label: string): { value: Mapping; key: string } {
  const states = getMappings(value, 'states');
  const key = uniqueKey(
    label,
    states.map((state) => getString(state, 'key')),
  );
  return { key, value: { ...value, states: [...states, { key, label, phase: 'open' }] } };
}

/** Removes a state and all transitions to and from it. */
export const withoutState = (value: Mapping, key: string): Mapping => ({
  ...value,
  states: getMappings(value, 'states').filter((state) => getString(state, 'key') !== key),
  transitions: getMappings(value, 'transitions').filter(
    (transition) => getString(transition, 'from') !== key && getString(transition, 'to') !== key,
  ),
});

const isTransition = (from: string, to: string) => (transition: Mapping) =>
  getString(transition, 'from') === from && getString(transition, 'to') === to;

/** Returns the workflow with one setting of an existing transition replaced; an empty value removes the setting. */
export const withTransition = (value: Mapping, from: string, to: string, name: string, next: unknown): Mapping =>
  updateMatching(value, 'transitions', isTransition(from, to), (transition) => withValue(transition, name, next));

export const withoutTransition = (value: Mapping, from: string, to: string): Mapping => ({
  ...value,
  transitions: getMappings(value, 'transitions').filter((transition) => !isTransition(from, to)(transition)),
});

/** Adds a transition after the others from the same state, labelled with the name of its target state. */
export function withNewTransition(value: Mapping, from: string, to: string): Mapping {
  const transitions = getMappings(value, 'transitions');
  const target = getMappings(value, 'states').find((state) => getString(state, 'key') === to) ?? {};
  const last = transitions.findLastIndex((transition) => getString(transition, 'from') === from);
  const at = last < 0 ? transitions.length : last + 1;
  return {
    ...value,
    transitions: [
      ...transitions.slice(0, at),
      { from, to, label: getString(target, 'label') },
      ...transitions.slice(at),
    ],
  };
}
