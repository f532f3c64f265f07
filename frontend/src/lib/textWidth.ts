import { shortened } from './truncate';

/** How wide the letters of the interface's font are, 13 px high, by what is to be seen of them. */
const letters: readonly (readonly [width: number, letters: string])[] = [
  [3.3, " !,.:;'`|ijlI"],
  [5, '()/[]{}frt1"^-\u2013'],
  [7, '?*_ksxz'],
  [9.4, 'ABCDGHKNOPQRSTUVXYÄÖÜ&'],
  [12, 'mwMW%@'],
];
const usual = 7.9;
/** From here on letters are as wide as they are high, as in Chinese. */
const firstSquare = 0x2e80;
const square = 13;

const widths = new Map(letters.flatMap(([width, all]) => [...all].map((letter) => [letter, width] as const)));

/** Nearly how wide a line of text is, without drawing it. */
export function textWidth(text: string, size = 13): number {
  let width = 0;
  for (const letter of text)
    width += widths.get(letter) ?? ((letter.codePointAt(0) ?? 0) < firstSquare ? usual : square);
  return Math.ceil((width * size) / 13);
}

/** As much of a text as has room in a width, where no style can cut it: in a drawing. */
export function fitted(text: string, width: number, size = 13): string {
  let shown = text;
  for (let max = Math.min(text.length, width); max > 0 && textWidth(shown, size) > width; max--)
    shown = shortened(text, max);
  return shown;
}
