import { groupsOf, type Group, keyFor, textOf, withValue } from './formValue';

/** A step as it is drawn: from one row of states to another. */
export interface Arc {
  from: number;
  to: number;
  path: string;
}

export const rowHeight = 46;
/** how far the widest arc stands out, on either side of the states */
export const sideWidth = 52;

/** How far an arc stands out: the further it goes, the more, so that those within lie inside it. */
const bulge = (rows: number, most: number): number => 12 + ((sideWidth - 16) * (rows - 1)) / Math.max(1, most - 1);

/**
 * Draws the steps beside the states, which stand below each other in the order of the file: forward on the right, back on the left. width is that of a state.
 */
export function arcsOf(value: Group, width: number): Arc[] {
  const states = groupsOf(value, 'states').map((state) => textOf(state, 'key'));
  const steps = groupsOf(value, 'transitions')
    .map((step) => ({ from: states.indexOf(textOf(step, 'from')), to: states.indexOf(textOf(step, 'to')) }))
    .filter(({ from, to }) => from >= 0 && to >= 0 && from !== to);
  const most = Math.max(1, ...steps.map(({ from, to }) => Math.abs(from - to)));
  return steps.map(({ from, to }) => {
    const forward = to > from;
    const x = sideWidth + (forward ? width : 0);
    const out = (forward ? 1 : -1) * bulge(Math.abs(from - to), most) * 1.33;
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

const edited = (value: Group, name: string, fits: (one: Group) => boolean, next: (one: Group) => Group): Group => ({
  ...value,
  [name]: groupsOf(value, name).map((one) => (fits(one) ? next(one) : one)),
});

export const withState = (value: Group, key: string, name: string, next: unknown): Group =>
  edited(
    value,
    'states',
    (state) => textOf(state, 'key') === key,
    (state) => withValue(state, name, next),
  );

/** New records begin in one state. */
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

/** A state goes with the steps that lead to it and from it. */
export const withoutState = (value: Group, key: string): Group => ({
  ...value,
  states: groupsOf(value, 'states').filter((state) => textOf(state, 'key') !== key),
  transitions: groupsOf(value, 'transitions').filter(
    (step) => textOf(step, 'from') !== key && textOf(step, 'to') !== key,
  ),
});

const isStep = (from: string, to: string) => (step: Group) =>
  textOf(step, 'from') === from && textOf(step, 'to') === to;

export const withStep = (value: Group, from: string, to: string, name: string, next: unknown): Group =>
  edited(value, 'transitions', isStep(from, to), (step) => withValue(step, name, next));

export const withoutStep = (value: Group, from: string, to: string): Group => ({
  ...value,
  transitions: groupsOf(value, 'transitions').filter((step) => !isStep(from, to)(step)),
});

/** A new step stands behind the others from its state, and is called like the state that it leads to until somebody names it. */
export function withNewStep(value: Group, from: string, to: string): Group {
  const steps = groupsOf(value, 'transitions');
  const target = groupsOf(value, 'states').find((state) => textOf(state, 'key') === to) ?? {};
  const last = steps.findLastIndex((step) => textOf(step, 'from') === from);
  const at = last < 0 ? steps.length : last + 1;
  return {
    ...value,
    transitions: [...steps.slice(0, at), { from, to, label: textOf(target, 'label') }, ...steps.slice(at)],
  };
}
