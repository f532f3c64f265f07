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
const labelLine = /^\s*(?:- )?(?:label|means|description): (.+)$/;
const subcategoriesLine = /^\s*subcategories: \[(.+)\]$/;

/** Returns the labels in a starter pack file. A template's description is ticket content and is skipped. */
function labelsIn(file: string): string[] {
  return readFileSync(file, 'utf8')
    .split('\n')
    .flatMap((line) => {
      if (/description:/.test(line) && file.includes('templates')) return [];
      const named = labelLine.exec(line)?.[1];
      return named !== undefined ? [named.replaceAll('"', '')] : (subcategoriesLine.exec(line)?.[1]?.split(', ') ?? []);
    });
}

const files = areas.flatMap((area) =>
  area.endsWith('.yaml')
    ? [area]
    : readdirSync(join(starter, area))
        .filter((name) => name.endsWith('.yaml'))
        .map((name) => join(area, name)),
);
const words = [...new Set(files.flatMap((file) => labelsIn(join(starter, file))))];

describe('the labels of the starter pack', () => {
  it('all have a German translation', () => {
    expect(words.length).toBeGreaterThan(100);
    expect(words.filter((word) => !(word in starterWords))).toEqual([]);
  });

  it('match the German starter pack', () => {
    const german = `${starter}-de`;
    const germanLabels = files.flatMap((file) => (existsSync(join(german, file)) ? labelsIn(join(german, file)) : []));
    const known = new Set(Object.values(starterWords));
    expect(germanLabels.length).toBeGreaterThan(100);
    expect(germanLabels.filter((word) => !known.has(word))).toEqual([]);
    expect(textsIn('en').common.word('Zurückgestellt')).toBe('On hold');
    expect(textsIn('en').common.word('Sehr niedrig')).toBe('Very low');
  });

  it('are unchanged in English and when a site has customised them', () => {
    expect(textsIn('de').common.word('On hold')).toBe('Zurückgestellt');
    expect(textsIn('en').common.word('On hold')).toBe('On hold');
    expect(textsIn('de').common.word('Parked with the vendor')).toBe('Parked with the vendor');
  });

  it('are translated inside server messages', () => {
    expect(
      textsIn('de').errors.said('transition_refused', 'It is Closed by now, so it cannot become In progress.'),
    ).toBe('Es ist inzwischen „Geschlossen“ und kann nicht „In Arbeit“ werden.');
  });
});

it('translates approver groups and the days that an SLA counted into German', () => {
  const { common, errors } = textsIn('de');
  expect(common.word('Owner of the service')).toBe('Verantwortlich für den Service');
  expect(errors.said('', 'Counted: Fri 2026-12-25 08:00 to Mon 2026-12-28 09:00.')).toBe(
    'Gezählt: Fr 25.12.2026 08:00 bis Mo 28.12.2026 09:00.',
  );
});
