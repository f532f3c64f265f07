import { describe, expect, it } from 'vitest';
import { makeField, mia, makeRecord } from '@test/world';
import { mutationsFor, inverseOf, sameValue, seenOfAll, resolveConflict, withMutations } from './mutations';

const before = (value: string | string[] | number | null) => ({ value, seen: ['e1'] });

describe('mutationsFor', () => {
  it('includes the edits that the author saw', () => {
    expect(mutationsFor({ name: 'impact', rule: 'register' }, before('low'), 'high')).toEqual([
      { op: 'set', field: 'impact', value: 'high', seen: ['e1'] },
    ]);
  });

  it('includes the base text, so that two edits can be merged', () => {
    expect(mutationsFor({ name: 'description', rule: 'text' }, before('a\nb'), 'a\nc')).toEqual([
      { op: 'text', field: 'description', value: 'a\nc', base: 'a\nb', seen: ['e1'] },
    ]);
  });

  it('adds and removes members of a set one by one', () => {
    expect(mutationsFor({ name: 'tags', rule: 'set' }, before(['a', 'b']), ['b', 'c'])).toEqual([
      { op: 'add', field: 'tags', value: 'c' },
      { op: 'remove', field: 'tags', value: 'a', seen: ['e1'] },
    ]);
  });

  it('changes a counter by the difference', () => {
    expect(mutationsFor({ name: 'helpful', rule: 'counter' }, before(4), 6)).toEqual([
      { op: 'count', field: 'helpful', delta: 2 },
    ]);
  });

  it('is empty for equal values, regardless of order or the type of empty value', () => {
    expect(mutationsFor({ name: 'tags', rule: 'set' }, before(['a', 'b']), ['b', 'a'])).toEqual([]);
    expect(mutationsFor({ name: 'location', rule: 'register' }, before(null), '')).toEqual([]);
    expect(sameValue([], null)).toBe(true);
  });

  it('never writes a field that the server allocates', () => {
    expect(mutationsFor({ name: 'number', rule: 'number' }, before('1'), '2')).toEqual([]);
  });
});

describe('resolving a conflict', () => {
  const held = { edit: 'e9', value: 'high', display: 'High', by: mia, at: '', device: 'tablet' };

  it('marks every value of the field as seen', () => {
    expect(seenOfAll({ seen: ['e1', 'e9'], conflicts: [held] })).toEqual(['e1', 'e9']);
  });

  it('sets the value, or edits a text based on the one shown', () => {
    expect(resolveConflict({ name: 'impact', rule: 'register', value: 'low' }, ['e1', 'e9'], 'high')).toEqual({
      op: 'set',
      field: 'impact',
      value: 'high',
      seen: ['e1', 'e9'],
    });
    expect(resolveConflict({ name: 'body', rule: 'text', value: 'a' }, ['e1'], 'b')).toEqual({
      op: 'text',
      field: 'body',
      value: 'b',
      base: 'a',
      seen: ['e1'],
    });
  });
});

describe('inverseOf', () => {
  const now = makeField('tags', { value: ['a'], seen: ['e5'] });

  it('restores a value based on the current field', () => {
    expect(
      inverseOf(
        { op: 'set', field: 'impact', value: 'high', seen: [] },
        before('low'),
        makeField('impact', { value: 'high', seen: ['e5'] }),
      ),
    ).toEqual({ op: 'set', field: 'impact', value: 'low', seen: ['e5'] });
    expect(inverseOf({ op: 'add', field: 'tags', value: 'a' }, before([]), now)).toEqual({
      op: 'remove',
      field: 'tags',
      value: 'a',
      seen: ['e5'],
    });
    expect(inverseOf({ op: 'remove', field: 'tags', value: 'b' }, before(['b']), now)).toEqual({
      op: 'add',
      field: 'tags',
      value: 'b',
    });
    expect(inverseOf({ op: 'count', field: 'n', delta: 2 }, before(1), now)).toEqual({
      op: 'count',
      field: 'n',
      delta: -2,
    });
  });

  it('leaves transitions to the workflow', () => {
    expect(inverseOf({ op: 'transition', to: 'closed', from: 'new', with: {} }, before('new'), now)).toBeNull();
  });
});

describe('withMutations', () => {
  it('shows the new value as not synced yet, and keeps the rest', () => {
    const shown = withMutations(
      makeRecord([makeField('title', { value: 'a' }), makeField('impact', { value: 'low', display: 'Low' })]),
      [{ op: 'set', field: 'title', value: 'b', seen: [] }],
      undefined,
    );
    expect(shown.title).toBe('b');
    expect(shown.pending).toBe(1);
    expect(shown.fields.map((one) => [one.value, one.pending])).toEqual([
      ['b', true],
      ['low', false],
    ]);
  });

  it('clears the conflict only if all its values were seen', () => {
    const held = { edit: 'e9', value: 'x', display: 'x', by: mia, at: '', device: '' };
    const start = makeRecord([makeField('title', { value: 'a', conflicts: [held] })]);
    expect(
      withMutations(start, [{ op: 'set', field: 'title', value: 'b', seen: ['e1'] }], undefined).fields[0]?.conflicts,
    ).toHaveLength(1);
    expect(
      withMutations(start, [{ op: 'set', field: 'title', value: 'b', seen: ['e1', 'e9'] }], undefined).fields[0]
        ?.conflicts,
    ).toHaveLength(0);
  });

  it('moves the state and changes sets in order', () => {
    const shown = withMutations(
      makeRecord([
        makeField('status', { rule: 'state', value: 'new' }),
        makeField('tags', { rule: 'set', value: ['a'] }),
      ]),
      [
        { op: 'transition', to: 'resolved', from: 'new', with: {} },
        { op: 'add', field: 'tags', value: 'b' },
        { op: 'remove', field: 'tags', value: 'a' },
      ],
      'Resolved',
    );
    expect(shown.fields.map((one) => one.value)).toEqual(['resolved', ['b']]);
  });
});
