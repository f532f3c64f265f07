import { expect, it } from 'vitest';
import { messageExcerpt } from './excerpt';

it.each([
  ['Hello Ana,\n\nplease restart\nthe computer.\n\nBen', 'please restart the computer. Ben'],
  ['Guten Tag!\n\nJemand kommt heute.', 'Jemand kommt heute.'],
  ['Please restart the computer.\n\nBen', 'Please restart the computer. Ben'],
  ['Hello Ana,', 'Hello Ana,'],
  ['', ''],
])('excerpts %j as %j', (letter, gist) => {
  expect(messageExcerpt(letter)).toBe(gist);
});
