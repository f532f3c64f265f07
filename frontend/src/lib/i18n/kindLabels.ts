import type { Words } from '.';

/** What kinds are called that no feature shows; of any other the program's own label stands. */
export const kindWords: Readonly<Record<string, { one: Words; many: Words }>> = {
  location: { one: { en: 'Location', de: 'Ort' }, many: { en: 'Locations', de: 'Orte' } },
  problem: { one: { en: 'Problem', de: 'Problem' }, many: { en: 'Problems', de: 'Probleme' } },
  category: { one: { en: 'Category', de: 'Kategorie' }, many: { en: 'Categories', de: 'Kategorien' } },
};
