import { type Catalogue, languages, textsIn } from './i18n';

/** Returns the names under which people may type a part of a duration, in lower case and in every language. */
export function typedNames(part: keyof Catalogue['durations']['typed']): string[] {
  return languages.flatMap(({ tag }) => textsIn(tag).durations.typed[part].toLowerCase().split(/, */));
}

/** Returns a regular expression's source that matches any of the `typedNames`. */
export const typedNamePattern = (part: Parameters<typeof typedNames>[0]): string =>
  typedNames(part)
    .map((name) => name.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'))
    .join('|');

const decimal = String.raw`(\d+(?:[.,]\d{1,2})?)`;

/** Parses a duration such as "90", "1h30", "1:30", "1,5 Std" or "2 days" into minutes. Returns null for anything else. */
export function parseMinutes(typed: string): number | null {
  const [day, hour, minute] = [typedNamePattern('day'), typedNamePattern('hour'), typedNamePattern('minute')];
  const pattern = new RegExp(
    String.raw`^(?:${decimal}(?:${day}))?(?:${decimal}(?::|${hour}))?(?:(\d+)(?:${minute})?)?$`,
  );
  const clockTime = new RegExp(String.raw`^(\d+:\d\d)(?:${hour})$`);
  const text = typed
    .toLowerCase()
    .replace(/(\p{L})\.|\s/gu, '$1')
    .replace(clockTime, '$1');
  const [all = '', days = '0', hours = '0', minutes = '0'] = pattern.exec(text) ?? [];
  const read = (part: string) => Number(part.replace(',', '.'));
  return all === '' ? null : Math.round((read(days) * 24 + read(hours)) * 60 + read(minutes));
}

/** Reports whether a field holds a number of minutes, which is shown and typed as a duration. */
export const isMinutesField = ({ name, type }: { name?: string; type: string }): boolean =>
  type === 'integer' && name?.endsWith('_minutes') === true;

/** Removes the unit from a label such as "RTO (minutes)", for places where the value has its own unit. Exports keep plain minutes. */
export const withoutMinutesUnit = (label: string): string =>
  label.replace(new RegExp(String.raw` \((?:${typedNamePattern('minute')})\)`, 'i'), '');
