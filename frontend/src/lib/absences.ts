import { formatCalendarDay, isDay } from './days';
import type { Catalogue, Language } from './i18n';

/** A period of whole days, both included, such as 2027-07-05 to 2027-07-16. Days in this form sort as text. */
export interface Absence {
  first: string;
  last: string;
}

/** Returns the member of a person's `absences` field that stands for an absence. */
export const encodeAbsence = ({ first, last }: Absence): string => `${first}/${last}`;

/** Reads a member of a person's `absences` field. Returns null for any other text. */
export function parseAbsence(text: string): Absence | null {
  const [first = '', last = ''] = text.split('/');
  return isDay(first) && isDay(last) ? { first, last } : null;
}

/** Returns those of the stored absences that have not ended before `today`, earliest first. */
export function upcomingAbsences(stored: readonly string[], today: string): Absence[] {
  return stored
    .toSorted()
    .flatMap((text) => parseAbsence(text) ?? [])
    .filter(({ last }) => last >= today);
}

/** Formats the first or last day of an absence. */
export const formatDay = (day: string, language: Language): string =>
  formatCalendarDay(day, language, { dateStyle: 'medium' });

/** Formats a stored absence as a day or a period. Any other text is returned unchanged. */
export function formatAbsence(t: Catalogue, text: string, language: Language): string {
  const absence = parseAbsence(text);
  if (absence === null) return text;
  const [first, last] = [formatDay(absence.first, language), formatDay(absence.last, language)];
  return first === last ? first : t.routing.period({ first, last });
}
