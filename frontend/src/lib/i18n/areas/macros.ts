import { area } from '../area';

/** Macros, which apply several edits and a text with one key. */
export const macros = area(
  {
    open: 'Use a macro',
    many: 'Macro',
    hint: 'Press its digit.',
    tells: 'Tells whoever asked',
    notes: 'Leaves a note',
    did: (macro: string) => `“${macro}” is done`,
    refused: (macro: string, why: string) => `“${macro}” does not fit here: ${why}`,
    same: (macro: string) => `All that “${macro}” does is so already.`,
    go: 'Do it',
    name: 'What people look for',
    digit: 'Digit',
    anyDigit: 'The next free one',
    does: 'What it does',
    me: 'In a field for a person, “me” is whoever uses the macro.',
    placeholders: '{caller}, {number}, {title}, {service} and {me} are filled in.',
  },
  {
    open: 'Makro anwenden',
    many: 'Makro',
    hint: 'Drücken Sie die Ziffer.',
    tells: 'Sagt dem Melder Bescheid',
    notes: 'Hinterlässt eine Notiz',
    did: (macro: string) => `„${macro}“ ist erledigt`,
    refused: (macro: string, why: string) => `„${macro}“ passt hier nicht: ${why}`,
    same: (macro: string) => `Was „${macro}“ tut, ist alles schon so.`,
    go: 'Ausführen',
    name: 'Wonach man sucht',
    digit: 'Ziffer',
    anyDigit: 'Die nächste freie',
    does: 'Was es tut',
    me: 'In einem Feld für eine Person ist „me“, wer das Makro anwendet.',
    placeholders: '{caller}, {number}, {title}, {service} und {me} werden eingesetzt.',
  },
);
