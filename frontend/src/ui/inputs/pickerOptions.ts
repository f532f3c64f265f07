/** One thing that can be chosen. */
export interface Option {
  value: string;
  label: string;
  /** somebody who has left: taken only by whoever chooses them */
  left?: true;
}

const folded = (text: string) => text.trim().toLocaleLowerCase();

export const isCalled = (option: Option, typed: string): boolean => folded(option.label) === folded(typed);

const marks = /\p{M}/gu;
const spelledOut = (text: string) =>
  text.replaceAll('ß', 'ss').replaceAll('ä', 'ae').replaceAll('ö', 'oe').replaceAll('ü', 'ue');
const unmarked = (text: string) => text.replaceAll('ß', 'ss').normalize('NFD').replace(marks, '');

/** Whether somebody without the right keys would write the option's name so: "Jorg Weiss" and "Joerg Weiss" for "Jörg Weiß". */
function isSpelled(option: Option, typed: string): boolean {
  const [name, words] = [folded(option.label).normalize('NFC'), folded(typed).normalize('NFC')];
  return unmarked(name) === unmarked(words) || spelledOut(name) === spelledOut(words);
}

/** The options that the words are part of; those that begin with them come first. */
export function fitting(options: readonly Option[], typed: string): Option[] {
  const words = folded(typed);
  const begins = (option: Option) => folded(option.label).startsWith(words);
  const fits = options.filter((option) => folded(option.label).includes(words));
  return [...fits.filter(begins), ...fits.filter((option) => !begins(option))];
}

const wordsIn = (text: string) => text.split(/[\s,;.]+/).filter((word) => word !== '');

/** Whether the words begin words of the option's name: "web jo" of "Jonas Weber", and "weiss" of "Jörg Weiß". */
function isBegun(option: Option, typed: string): boolean {
  const begun = (spell: (text: string) => string) => {
    const own = wordsIn(spell(folded(option.label).normalize('NFC')));
    return wordsIn(spell(folded(typed).normalize('NFC'))).every((word) => own.some((one) => one.startsWith(word)));
  };
  return begun(unmarked) || begun(spelledOut);
}

/** What the words mean beyond doubt: the one option that is called so, with its accents or else without them, or the only one that is offered. */
export function meantBy(typed: string, offered: readonly Option[]): Option | undefined {
  const called = offered.filter((option) => isCalled(option, typed));
  const meant = called.length > 0 ? called : offered.filter((option) => isSpelled(option, typed));
  if (meant.length > 0) return meant.length === 1 ? meant[0] : undefined;
  return offered.length === 1 ? offered[0] : undefined;
}

/** The only option whose name the words begin, among others that a search found to be alike: "Mara" beside Marta. */
export function onlyBegun(typed: string, offered: readonly Option[]): Option | undefined {
  const begun = offered.filter((option) => option.left !== true && isBegun(option, typed));
  return begun.length === 1 ? begun[0] : undefined;
}

/** The only option whose name has the words in it: what they rather mean than something new that would be called so. */
export function meantRather(typed: string, options: readonly Option[]): Option | undefined {
  const [only, ...others] = options;
  return only !== undefined && only.left !== true && others.length === 0 && isBegun(only, typed) ? only : undefined;
}

/** Options with those before them that are chosen already and would be missing. */
export function withChosen(options: readonly Option[], chosen: readonly Option[]): Option[] {
  return [...chosen.filter((one) => !options.some((option) => option.value === one.value)), ...options];
}

/** What a search found, those first that are called so, then those with the words in their name: a search also finds by the texts of a record. */
export function byName(options: readonly Option[], typed: string): Option[] {
  const begun = options.filter((option) => isBegun(option, typed));
  const called = options.filter((option) => isCalled(option, typed));
  const ranked = [...new Set([...called, ...fitting(options, typed), ...begun, ...options])];
  return [...ranked.filter((option) => option.left !== true), ...ranked.filter((option) => option.left === true)];
}
