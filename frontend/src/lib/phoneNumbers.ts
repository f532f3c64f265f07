/** A phone number as it was typed, and the address that dials it. */
export interface PhoneNumber {
  text: string;
  href: string;
}

const openingHours = /\b24\s?[/x]\s?7\b|\b\d{1,2}:\d\d\b|\b\d{1,2}\s?[-–]\s?\d{1,2}\s?(?:h|Uhr)\b/g;
const numberWithExtension =
  /((?:\(\+?\d[\d ]*\)|\+ ?\d|\d)(?:[\p{Zs}\p{Pd}./]{0,3}(?:\d|\(\d+\)))+)(?:[ ,]*(?:ext\.?|extension|x)\s?(\d+))?/giu;

/** Without its international prefix, a number this long is complete, so a slash after it begins another one. */
const completeLength = 9;

/** The "(0)" that some people put after a country code is not dialled. */
const dialled = (text: string) => text.replace(/^(\(?(?:\+|00) ?\d+\)?)[\s-]*\(0/, '$1').replace(/[^+\d]/g, '');

/** Splits "0171 5550141 / 030 5550142", but not "030/5550141". */
function splitAlternatives(text: string): string[] {
  const isComplete = (end: number) => dialled(text.slice(0, end)).replace(/^(\+|00)/, '').length >= completeLength;
  const at = [...text.matchAll(/\//g)].find(({ index }) => isComplete(index))?.index;
  return at === undefined ? [text] : [text.slice(0, at).trim(), ...splitAlternatives(text.slice(at + 1).trim())];
}

/** Finds the phone numbers in a free text. Beside a full number, a few digits are something else, such as a room or a contract. */
export function findPhoneNumbers(typed: string): PhoneNumber[] {
  const matches = typed
    .replace(/\p{Cf}/gu, '')
    .replace(openingHours, ';')
    .matchAll(numberWithExtension);
  const numbers = [...matches].flatMap(([, digits = '', extension]) =>
    splitAlternatives(digits).map((text, index, all) => ({
      text,
      // A comma makes the phone pause before it dials the extension.
      href: `tel:${dialled(text)}${extension !== undefined && index === all.length - 1 ? `,${extension}` : ''}`,
    })),
  );
  const full = numbers.filter(({ text }) => dialled(text).length >= 6);
  return full.length > 0 ? full : numbers;
}

/** Returns the tel: address of the first phone number in a text. */
export const phoneLink = (typed: string): string => findPhoneNumbers(typed)[0]?.href ?? 'tel:';
