import { expect, test } from 'vitest';
import { searchesFor, withTypedMentions } from './typedMentions';

const people = [
  { id: 'ben', title: 'Ben' },
  { id: 'okafor', title: 'Ben Okafor' },
  { id: 'okafor', title: 'Ben Okafor' },
  { id: 'eva1', title: 'Eva Lind' },
  { id: 'eva2', title: 'Eva Lind' },
];

test.each([
  ['Please look, @Ben Okafor.', ['okafor']],
  ['(@ben okafor) and @Ben', ['okafor', 'ben']],
  ['@Benjamin', []],
  ['Write to help@Ben', []],
  ['@Eva Lind', []],
])('a name that is typed in full is a mention: %s', (text, ids) => {
  expect(withTypedMentions(text, [], people).map(({ id }) => id)).toEqual(ids);
});

test('a picked mention decides between namesakes, and ends with its text', () => {
  const picked = [{ id: 'eva2', name: 'Eva Lind' }];
  expect(withTypedMentions('@Eva Lind', picked, people)).toEqual(picked);
  expect(withTypedMentions('Eva Lind', picked, people)).toEqual([]);
});

test('each possible name is searched for once', () => {
  expect(searchesFor('@Ben Okafor and @Ben, not a@b.example')).toEqual(['Ben', 'Ben Okafor']);
});
