import { expect, it } from 'vitest';
import { languages, textsIn } from '@/lib/i18n';
import { navEntries, secondaryNavEntries } from './features';
import { findSynonym } from './synonyms';

const screensFor = (language: string, query: string) =>
  [...navEntries, ...secondaryNavEntries]
    .filter(({ synonyms }) => findSynonym(synonyms?.(textsIn(language)) ?? '', query) !== undefined)
    .map(({ to }) => to);

it.each([
  ['CMDB', '/assets'],
  ['kpi', '/figures'],
  ['queue', '/tickets'],
  ['BCP', '/continuity'],
  ['SLA', '/configuration/sla'],
  ['CAB', '/changes'],
  ['KB', '/knowledge'],
  ['invent', '/stock'],
])('%s finds %s in every language', (query, address) => {
  for (const { tag } of languages) expect(screensFor(tag, query)).toContain(address);
});

it('every entry of the sidebar has synonyms', () => {
  expect(navEntries.filter(({ synonyms }) => synonyms === undefined)).toEqual([]);
});

it('prefers an exact synonym and matches only the beginnings of words', () => {
  const synonyms = 'business continuity, BCP plan, BCP';
  expect(['bcp', 'contin', 'tinuity', 'b'].map((query) => findSynonym(synonyms, query))).toEqual([
    'BCP',
    'business continuity',
    undefined,
    undefined,
  ]);
});
