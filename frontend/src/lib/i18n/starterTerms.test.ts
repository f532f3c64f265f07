import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { textsIn } from '.';
import { starterWords } from './areas/starterTerms';

const starter = join(import.meta.dirname, '../../../../backend/engine/config/starter');
const areas = [
  'categories.yaml',
  'choices.yaml',
  'priorities.yaml',
  'roles.yaml',
  'calendars',
  'classes',
  'macros',
  'sla',
  'templates',
  'templates/kinds',
  'workflows',
];
const worded = /^\s*(?:- )?(?:label|means|description): (.+)$/;
const listed = /^\s*subcategories: \[(.+)\]$/;

/** What the files call things, in their own words. A template's description is part of a ticket and not a name. */
function wordsOf(file: string): string[] {
  return readFileSync(file, 'utf8')
    .split('\n')
    .flatMap((line) => {
      if (/description:/.test(line) && file.includes('templates')) return [];
      const named = worded.exec(line)?.[1];
      return named !== undefined ? [named.replaceAll('"', '')] : (listed.exec(line)?.[1]?.split(', ') ?? []);
    });
}

const files = areas.flatMap((area) =>
  area.endsWith('.yaml')
    ? [area]
    : readdirSync(join(starter, area))
        .filter((name) => name.endsWith('.yaml'))
        .map((name) => join(area, name)),
);
const words = [...new Set(files.flatMap((file) => wordsOf(join(starter, file))))];

describe('the words of the starter pack', () => {
  it('are all there in German', () => {
    expect(words.length).toBeGreaterThan(100);
    expect(words.filter((word) => !(word in starterWords))).toEqual([]);
  });

  it('are those of the files that a German site begins with', () => {
    const german = `${starter}-de`;
    const said = files.flatMap((file) => (existsSync(join(german, file)) ? wordsOf(join(german, file)) : []));
    const known = new Set(Object.values(starterWords));
    expect(said.length).toBeGreaterThan(100);
    expect(said.filter((word) => !known.has(word))).toEqual([]);
    expect(textsIn('en').common.word('Zurückgestellt')).toBe('On hold');
    expect(textsIn('en').common.word('Sehr niedrig')).toBe('Very low');
  });

  it('stay as they are in English, and where a site has its own word', () => {
    expect(textsIn('de').common.word('On hold')).toBe('Zurückgestellt');
    expect(textsIn('en').common.word('On hold')).toBe('On hold');
    expect(textsIn('de').common.word('Parked with the vendor')).toBe('Parked with the vendor');
  });

  it('are translated within what the program says', () => {
    expect(
      textsIn('de').errors.said('transition_refused', 'It is Closed by now, so it cannot become In progress.'),
    ).toBe('Es ist inzwischen „Geschlossen“ und kann nicht „In Arbeit“ werden.');
  });
});

it('has German words for who approves, and for the days that a clock counted', () => {
  const { common, errors } = textsIn('de');
  expect(common.word('Owner of the service')).toBe('Verantwortlich für den Service');
  expect(errors.said('', 'Counted: Fri 2026-12-25 08:00 to Mon 2026-12-28 09:00.')).toBe(
    'Gezählt: Fr 25.12.2026 08:00 bis Mo 28.12.2026 09:00.',
  );
});
