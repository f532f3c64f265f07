import { isLiteralElement, type MessageFormatElement, parse, TYPE } from '@formatjs/icu-messageformat-parser';

const vowels = 'aeiouAEIOU';
const accentedVowels = 'áéíóúÁÉÍÓÚ';

/** Replaces each vowel with its accented form. */
const accent = (text: string): string =>
  text.replace(/[aeiou]/gi, (vowel) => accentedVowels.charAt(vowels.indexOf(vowel)));

/** Returns the end of a pseudo-translated text: dots that add a third to its length, and the closing bracket. */
const closing = (length: number): string => `${' ··'.repeat(Math.floor(length / 9))}⟧`;

/** Converts English to the pseudo-locale, as backend/core/i18n does: accents, brackets and a third more length. */
export const pseudoTranslate = (english: string): string => `⟦${accent(english)}${closing(english.length)}`;

/**
 * Adds accents to the literal text of a parsed ICU message in place, for the pseudo-locale. Returns the length of that text, counting only
 * the longest branch of each plural or select.
 */
function accentElements(elements: MessageFormatElement[]): number {
  let length = 0;
  for (const element of elements) {
    if (isLiteralElement(element)) {
      element.value = accent(element.value);
      length += element.value.length;
    } else if ('options' in element) {
      length += Math.max(...Object.values(element.options).map(({ value }) => accentElements(value)));
    }
  }
  return length;
}

/** Converts an English ICU message to the pseudo-locale, and leaves its arguments as they are. */
export function pseudoTranslateMessage(english: string): MessageFormatElement[] {
  const elements = parse(english, { ignoreTag: true, shouldParseSkeletons: true });
  const length = accentElements(elements);
  return [{ type: TYPE.literal, value: '⟦' }, ...elements, { type: TYPE.literal, value: closing(length) }];
}
