import { area, inSentence } from '../area';

/** The generic list, page and form of a record kind. */
export const record = area(
  {
    others: 'More records',
    properties: 'Properties',
    previous: 'Previous in the list',
    next: 'Next in the list',
    facts: 'Details',
    add: (field: string) => `Add: ${field}`,
    alsoAdd: 'Add',
    newOf: (kind: string) => `New ${inSentence(kind)}`,
    create: 'Create',
    unknown: 'There is no kind of record with this name',
    unknownHint: 'A newer version of Holdfast may know it.',
    notAllowed: 'Your roles do not let you make one of these.',
  },
  {
    others: 'Weitere Datensätze',
    properties: 'Eigenschaften',
    previous: 'Voriger Eintrag der Liste',
    next: 'Nächster Eintrag der Liste',
    facts: 'Einzelheiten',
    add: (field: string) => `Hinzufügen: ${field}`,
    alsoAdd: 'Hinzufügen',
    newOf: (kind: string) => `Neu: ${kind}`,
    create: 'Anlegen',
    unknown: 'Eine Art von Datensatz mit diesem Namen gibt es nicht',
    unknownHint: 'Eine neuere Version von Holdfast kennt sie vielleicht.',
    notAllowed: 'Ihre Rollen erlauben es nicht, so etwas anzulegen.',
  },
);
