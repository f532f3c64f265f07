import { expect, it } from 'vitest';
import { trimToFirstDifference, truncate } from './truncate';

it.each([
  ['short', 10, 'short'],
  ['exactly ten', 11, 'exactly ten'],
  ['one two three', 4, 'one…'],
  ['🖨️🔥🖨️🔥', 3, '🖨️🔥🖨️…'],
  ['🖨️🔥', 2, '🖨️🔥'],
  ['e\u0301e\u0301e\u0301', 2, 'e\u0301e\u0301…'],
])('%j within %d is %j', (text, max, want) => {
  expect(truncate(text, max)).toBe(want);
});

it('shows long versions from where they differ', () => {
  expect(trimToFirstDifference('a b c d e old', 'a b c d e new', 10)).toEqual(['…c d e old', '…c d e new']);
  expect(trimToFirstDifference('', 'a b c d e new', 10)).toEqual(['', 'a b c d e new']);
});
