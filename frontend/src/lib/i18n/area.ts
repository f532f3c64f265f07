/** The texts of one area of the UI. A text with parameters is a function. */
export interface Texts {
  readonly [key: string]: string | ((...values: never[]) => string) | Texts;
}

export interface Area<T extends Texts> {
  readonly en: T;
  readonly de: T;
}

/** Pairs the English and German texts of an area. A missing or extra German key is a compile error. */
export function area<T extends Texts>(en: T, de: NoInfer<T>): Area<T> {
  return { en, de };
}

/** "1 change", "3 changes" */
export const count = (n: number, one: string, many: string): string =>
  `${n.toLocaleString('en')} ${n === 1 ? one : many}`;
/** „1 Änderung“, „3 Änderungen“ */
export const germanCount = (n: number, one: string, many: string): string =>
  `${n.toLocaleString('de')} ${n === 1 ? one : many}`;

/** Lowercases a name for use inside an English sentence: "Problem" becomes "problem", but "SLA" is unchanged. */
export const inSentence = (name: string): string =>
  /^[A-Z][a-z]/.test(name) ? name.charAt(0).toLowerCase() + name.slice(1) : name;
