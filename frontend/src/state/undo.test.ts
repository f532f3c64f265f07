import { describe, expect, it, vi } from 'vitest';
import { makeField, mia, makeRecord } from '@test/world';
import { afterEdits, describeEdit, trackEdit, planUndo } from './undo';

const status = (value: string, seen: string) =>
  makeField('status', { type: 'choice', rule: 'state', value, seen: [seen] });
const reason = (value: string | null, seen: string) => makeField('hold_reason', { value, seen: [seen] });

describe('undoing an edit', () => {
  const held = describeEdit(
    makeRecord([status('on_hold', 'e2'), reason('Parts', 'e2')]),
    [{ op: 'transition', to: 'on_hold', from: 'new', with: { hold_reason: 'Parts' } }],
    [status('new', 'e1'), reason(null, 'e1')],
  );

  it('reverses a transition and clears its fields, and redo restores both', () => {
    const now = [status('on_hold', 'e2'), reason('Parts', 'e2')];
    const way = planUndo(held, now);
    expect(way).toEqual({
      changes: [
        { op: 'transition', to: 'new', from: 'on_hold', with: {} },
        { op: 'set', field: 'hold_reason', value: null, seen: ['e2'] },
      ],
    });
    const undone = describeEdit(
      makeRecord([status('new', 'e3'), reason(null, 'e3')]),
      'changes' in way ? way.changes : [],
      now,
    );
    expect(planUndo(undone, [status('new', 'e3'), reason(null, 'e3')])).toEqual({
      changes: [{ op: 'transition', to: 'on_hold', from: 'new', with: { hold_reason: 'Parts' } }],
    });
  });

  it('restores the hold reason that a resolution cleared, but not fields that others cleared', () => {
    const assignee = (value: string | null, seen: string) =>
      makeField('assignee', { type: 'ref', value, seen: [seen] });
    const resolved = describeEdit(
      makeRecord([status('resolved', 'e3'), reason('Parts', 'e2')]),
      [{ op: 'transition', to: 'resolved', from: 'on_hold', with: {} }],
      [status('on_hold', 'e2'), reason('Parts', 'e2'), assignee('p-ana', 'e1')],
    );
    const agreed = [status('resolved', 'e3'), reason(null, 'e3'), assignee(null, 'e4')];
    expect(planUndo(resolved, agreed)).toEqual({
      changes: [{ op: 'transition', to: 'on_hold', from: 'resolved', with: { hold_reason: 'Parts' } }],
    });
  });

  it("reverses a transition of a service's lifecycle stage", () => {
    const stage = (value: string) => makeField('stage', { type: 'choice', rule: 'state', value });
    const launched = describeEdit(
      makeRecord([stage('live')]),
      [{ op: 'transition', to: 'live', from: 'planned', with: {} }],
      [stage('planned')],
    );
    expect(planUndo(launched, [stage('live')])).toEqual({
      changes: [{ op: 'transition', to: 'planned', from: 'live', with: {} }],
    });
  });

  it('returns a taken ticket to its previous assignee', () => {
    const assignee = (value: string, seen: string) => makeField('assignee', { type: 'ref', value, seen: [seen] });
    const taken = describeEdit(
      makeRecord([assignee('p-ana', 'e2')]),
      [{ op: 'claim', field: 'assignee', value: 'p-ana', expected: 'p-mia' }],
      [assignee('p-mia', 'e1')],
    );
    expect(planUndo(taken, [assignee('p-ana', 'e2')])).toEqual({
      changes: [{ op: 'set', field: 'assignee', value: 'p-mia', seen: ['e2'] }],
    });
  });

  it('stops at a field that another user has edited since', () => {
    const theirs = makeField('title', { value: 'VPN down in Lyon', by: mia });
    const renamed = describeEdit(
      makeRecord([makeField('title', { value: 'VPN down' })]),
      [{ op: 'set', field: 'title', value: 'VPN down', seen: [] }],
      [makeField('title', { value: 'VPN' })],
    );
    expect(planUndo(renamed, [theirs])).toEqual({ since: theirs });
  });
});

it('waits for an edit in flight, because it is the newest', async () => {
  const order: string[] = [];
  const edit = trackEdit(Promise.resolve().then(() => order.push('edit')));
  afterEdits(() => order.push('undo'));
  await edit;
  await vi.waitFor(() => {
    expect(order).toEqual(['edit', 'undo']);
  });
  afterEdits(() => order.push('at once'));
  expect(order).toHaveLength(3);
});
