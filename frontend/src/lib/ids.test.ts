import { expect, test } from 'vitest';
import { idsByValues } from './ids';

test('a retry keeps its id, and changed values get a new one', () => {
  const idOf = idsByValues();
  const first = idOf({ name: 'Printer' });
  expect(idOf({ name: 'Printer' })).toBe(first);
  expect(idOf({ name: 'Printer 2' })).not.toBe(first);
});
