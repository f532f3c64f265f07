import { expect, it } from 'vitest';
import { updateSuggestedCode, siteCodePattern, suggestSiteCode } from './siteCode';

it.each([
  ['LYO', true],
  ['L2', true],
  ['A', false],
  ['2LY', false],
  ['LYONPARIS', false],
  ['lyo', false],
])('validates the code %s: %s', (code, good) => {
  expect(siteCodePattern.test(code)).toBe(good);
});

it.each([
  ['Lyon branch office', 'LYO'],
  ['Niederlassung Köln', 'KOL'],
  ['The main office', 'THE'],
  ['Ulm', 'ULM'],
  ['St. Gallen', 'GAL'],
  ['Y 2', 'Y2'],
  ['3rd floor', 'FLO'],
  ['東京', ''],
  ['L', ''],
  ['', ''],
])('suggests for %s the code %s', (name, code) => {
  expect(suggestSiteCode(name)).toBe(code);
});

it('follows the name until the user types a code', () => {
  expect(updateSuggestedCode('', '', 'Lyon')).toBe('LYO');
  expect(updateSuggestedCode('LYO', 'Lyon', 'Paris')).toBe('PAR');
  expect(updateSuggestedCode('CDG', 'Lyon', 'Paris')).toBe('CDG');
});
