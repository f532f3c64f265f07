import type { Catalogue } from './catalogue';
import { type Language, sourceLanguage } from './languages';

export { type Catalogue, loadTranslations, needsTranslations, textsIn } from './catalogue';
export { formatLocale, type Language, languages, matchLanguage, sourceLanguage } from './languages';

/** Selects a message, for definitions that are made before the language is known. */
export type Message = (t: Catalogue) => string;

/** Returns the entry of a group of messages for a key that is only known at run time. */
export function lookUp<T>(group: Readonly<Record<string, T>>, key: string): T | undefined {
  return Object.hasOwn(group, key) ? group[key] : undefined;
}

/** Returns the message for a key from the server. A key from a newer release has none, and is shown as words. */
export function labelOf(group: Readonly<Record<string, string>>, key: string): string {
  return lookUp(group, key) ?? key.replaceAll('_', ' ');
}

/** Makes a label from the key of a field, state or choice whose own label is unknown: "Awaiting approval" for `awaiting_approval`. */
export function labelFromKey(t: Catalogue, key: string): string {
  return t.term(key.charAt(0).toUpperCase() + key.slice(1).replaceAll('_', ' '));
}

/** Translates a field's label. A unit in brackets at its end, as in "Price (EUR)", is kept. */
export function fieldLabel(t: Catalogue, label: string): string {
  const whole = t.term(label);
  const [, name, unit = ''] = /^(.+?)( \([^()]+\))$/.exec(label) ?? [];
  return whole !== label || name === undefined ? whole : `${t.term(name)}${unit}`;
}

/** Writes a label for the middle of a sentence. English drops the initial capital, except in names such as "SLA"; German nouns keep it. */
export const labelInSentence = (label: string, language: Language): string =>
  language === sourceLanguage ? label.replace(/^\p{Lu}\p{Ll}+(?!\p{L})/u, (word) => word.toLowerCase()) : label;

/** Returns the past-tense phrase for an action, to follow its author's name. */
export const pastActionLabel = (t: Catalogue, action: string): string => labelOf(t.pastActions, action);

/** Returns an action's translated name. */
export const actionLabel = (t: Catalogue, action: string): string => labelOf(t.actions, action);

/** Translates the tags that Holdfast sets itself. People's own tags are returned unchanged. */
export const tagLabel = (t: Catalogue, tag: string): string =>
  lookUp({ alert: t.monitoring.alertTag, 'alert-storm': t.monitoring.stormTag }, tag) ?? tag;

/** Returns the server's message, which is already translated, or the general message for the error code if the server sent none. */
export function errorMessage(t: Catalogue, code: string, message: string): string {
  return message === '' ? (lookUp(t.errorCodes, code) ?? '') : message;
}
