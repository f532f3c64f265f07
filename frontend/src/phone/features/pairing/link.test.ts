import { expect, test } from 'vitest';
import { tokenInLink } from './link';

const origin = 'https://desk.example:7421';

test.each([
  [`${origin}/phone/#/pair/HS1_a-b_C`, 'HS1_a-b_C'],
  [`Open ${origin}/phone/?from=chat#/pair/HS1_a-b_C.\n`, 'HS1_a-b_C'],
  ['https://other.example/phone/#/pair/HS1_a-b_C', undefined],
  [`${origin}/sign-in/setup/HS1_a-b_C`, undefined],
  ['A-17', undefined],
])('the token in %j is %s', (text, token) => {
  expect(tokenInLink(text, origin)).toBe(token);
});
