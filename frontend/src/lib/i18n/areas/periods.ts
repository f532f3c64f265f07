import { area } from '../area';

export const periods = area(
  {
    blackout: 'Blackout: nothing is changed then. Without the tick it is a maintenance window',
    hours: 'Hours',
    hoursBad: 'Write them as 22:00-02:00.',
    zone: 'Time zone',
    usualZone: 'that of the office',
    once: 'Single times',
    from: 'From',
    to: 'To',
    fromFile: 'Times from a calendar file…',
    foreign: (theirs: string, ours: string) =>
      `The time zone “${theirs}” is not known, so its times were taken as those of ${ours}. Please check them.`,
    omitted: (from: string) =>
      `Only the next 1,000 occurrences were imported. Those from ${from} onwards are missing: import the file again before then.`,
    only: {
      classes: 'Only for these classes',
      assets: 'Only for these assets',
      services: 'Only for what these services run on',
    },
    next: 'The next times',
  },
  {
    blackout: 'Sperrzeit: Dann wird nichts geändert. Ohne Haken ist es ein Wartungsfenster',
    hours: 'Uhrzeiten',
    hoursBad: 'Schreiben Sie sie als 22:00-02:00.',
    zone: 'Zeitzone',
    usualZone: 'die des Büros',
    once: 'Einzelne Zeiten',
    from: 'Von',
    to: 'Bis',
    fromFile: 'Zeiten aus einer Kalenderdatei…',
    foreign: (theirs: string, ours: string) =>
      `Die Zeitzone „${theirs}“ ist unbekannt; ihre Zeiten gelten deshalb als die von ${ours}. Bitte prüfen Sie sie.`,
    omitted: (from: string) =>
      `Nur die nächsten 1.000 Termine wurden importiert. Ab ${from} fehlen Termine: Importieren Sie die Datei vorher erneut.`,
    only: {
      classes: 'Nur für diese Klassen',
      assets: 'Nur für diese Assets',
      services: 'Nur für das, worauf diese Services laufen',
    },
    next: 'Die nächsten Zeiten',
  },
);
