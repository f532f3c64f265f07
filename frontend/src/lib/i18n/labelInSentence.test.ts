import { expect, it } from 'vitest';
import { labelInSentence } from './index';

it.each([
  ['Backout plan', 'en', 'backout plan'],
  ['SLA notes', 'en', 'SLA notes'],
  ['Beschreibung', 'de', 'Beschreibung'],
] as const)('writes "%s" (%s) in a sentence as "%s"', (label, language, want) => {
  expect(labelInSentence(label, language)).toBe(want);
});
