import type { InspectionAnswer, InspectionItem } from '@/bridge/api.gen';
import { type Catalogue, formatLocale } from '@/lib/i18n';
import { parseNumber } from '@/lib/numbers';

/** What was typed into a form, by the item's key. A remark is under `noteKey`. */
export type TypedAnswers = Readonly<Record<string, string>>;

export const noteKey = (item: InspectionItem): string => `${item.key}-note`;

/** An item with what was entered for it. The node judges it again by the same rules. */
export interface FilledItem {
  item: InspectionItem;
  label: string;
  answer: InspectionAnswer;
  failed: boolean;
  /** why the form cannot be finished yet */
  problem: string | undefined;
}

const readingDecimals = 4;

/** A photo belongs to the item after which it is named. */
export const photoName = (item: InspectionItem, file: File): string =>
  `${photoPrefix(item)}${/\w+$/.exec(file.name)?.[0] ?? 'jpg'}`;

const photoPrefix = ({ label }: InspectionItem) => `${label.replace(/[^\p{L}\p{N}]+/gu, '-').slice(0, 80)}.`;

export const isPhotoOf = (item: InspectionItem, name: string): boolean => name.startsWith(photoPrefix(item));

/** Reads and judges what was entered. `photos` holds the names of the inspection's photos. */
export function fillForm(
  t: Catalogue,
  language: string,
  items: readonly InspectionItem[],
  typed: TypedAnswers,
  photos: readonly string[],
): FilledItem[] {
  return items.map((item) => {
    const text = typed[item.key]?.trim() ?? '';
    let value = text;
    let invalid: string | undefined;
    if (item.type === 'photo') {
      value = String(photos.filter((name) => isPhotoOf(item, name)).length || '');
    } else if (text !== '' && (item.type === 'reading' || item.type === 'meter')) {
      const decimals = item.type === 'meter' ? 0 : readingDecimals;
      const number = parseNumber(text, language, decimals);
      if (number !== null && (decimals > 0 || number >= 0)) value = String(number / 10 ** decimals);
      else [value, invalid] = ['', decimals > 0 ? t.maintenance.notNumber : t.common.notWhole];
    }
    const isOutside = Number(value) < Number(item.min) || Number(value) > Number(item.max);
    const failed = item.type === 'check' ? value === 'fail' : value !== '' && isOutside;
    return {
      item,
      label: item.optional === true ? t.maintenance.optional({ label: t.term(item.label) }) : t.term(item.label),
      answer: item.type === 'text' ? { note: text } : { value, note: failed ? (typed[noteKey(item)] ?? '') : '' },
      failed,
      problem: invalid ?? (value === '' && item.optional !== true ? t.maintenance.unanswered : undefined),
    };
  });
}

export const answersOf = (filled: readonly FilledItem[]): Record<string, InspectionAnswer> =>
  Object.fromEntries(filled.map(({ item, answer }) => [item.key, answer]));

const formatReading = (number: string, language: string, unit = '') =>
  `${Number(number).toLocaleString(formatLocale(language), { maximumFractionDigits: 9 })} ${unit}`.trim();

/** Returns an answer as a person reads it, without its note. */
export function formatAnswer(t: Catalogue, language: string, item: InspectionItem, value = ''): string {
  if (value === '') return '';
  if (item.type === 'check') return value === 'fail' ? t.maintenance.fail : t.maintenance.pass;
  if (item.type === 'photo') return t.maintenance.photos({ count: Number(value) });
  return formatReading(value, language, item.unit);
}

/** Returns the range within which a reading passes, or only its unit if it has no limits. */
export function formatLimits(t: Catalogue, language: string, { min, max, unit = '' }: InspectionItem): string {
  const format = (number: string) => formatReading(number, language, unit);
  if (min === undefined) return max === undefined ? unit : t.maintenance.atMost({ max: format(max) });
  if (max === undefined) return t.maintenance.atLeast({ min: format(min) });
  return t.maintenance.between({ min: formatReading(min, language), max: format(max) });
}
