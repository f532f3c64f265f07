import type { LocalisedText } from '.';

/** Labels for kinds that no feature registers. Kinds that are not listed use the server's label. */
export const kindLabels: Readonly<Record<string, { one: LocalisedText; many: LocalisedText }>> = {
  location: { one: { en: 'Location', de: 'Ort' }, many: { en: 'Locations', de: 'Orte' } },
  problem: { one: { en: 'Problem', de: 'Problem' }, many: { en: 'Problems', de: 'Probleme' } },
  category: { one: { en: 'Category', de: 'Kategorie' }, many: { en: 'Categories', de: 'Kategorien' } },
};
