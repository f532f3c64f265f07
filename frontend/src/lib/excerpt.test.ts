import { expect, it } from 'vitest';
import { gistOf } from './excerpt';

it.each([
  ['Hello Ana,\n\nplease restart\nthe computer.\n\nBen', 'please restart the computer. Ben'],
  ['Guten Tag!\n\nJemand kommt heute.', 'Jemand kommt heute.'],
  ['Please restart the computer.\n\nBen', 'Please restart the computer. Ben'],
  ['Hello Ana,', 'Hello Ana,'],
  ['', ''],
])('excerpts %j as %j', (letter, gist) => {
  expect(gistOf(letter)).toBe(gist);
});
