import { germanCount, area, count } from '../area';

/** Updates to the starter pack. */
export const starterNews = area(
  {
    title: 'New in the starter pack',
    says: (n: number) =>
      `The starter pack has ${count(n, 'file', 'files')} that this site lacks or could add to. What you changed stays as it is.`,
    take: 'Put them into the draft',
  },
  {
    title: 'Neu im Startpaket',
    says: (n: number) =>
      `Das Startpaket hat ${germanCount(n, 'Datei', 'Dateien')}, die diesem Standort fehlen oder mehr enthalten. Was Sie geändert haben, bleibt.`,
    take: 'In den Entwurf übernehmen',
  },
);
