import type { InspectionAnswer, InspectionItem, LastMeterReading } from '@/bridge/api.gen';
import type { Catalogue } from '@/lib/i18n';
import { formatReading, parseReading, type Reading } from '@/lib/readings';

/** What was typed into a form, by the item's key. A remark is under `noteKey`. */
export type TypedAnswers = Readonly<Record<string, string>>;

export const noteKey = (item: InspectionItem): string => `${item.key}-note`;

/** Holds the unusual meter reading that the person has confirmed. */
export const confirmedKey = 'meter-confirmed';

/** An item with what was entered for it. The node judges it again by the same rules. */
export interface FilledItem {
  item: InspectionItem;
  label: string;
  answer: InspectionAnswer;
  failed: boolean;
  reading: Reading;
  /** what is unusual about a meter reading, which must then be confirmed */
  doubt: string | undefined;
  /** why the form cannot be finished yet */
  problem: string | undefined;
}

/** A photo belongs to the item after which it is named. */
export const photoName = (item: InspectionItem, file: File): string =>
  `${photoPrefix(item)}${/\w+$/.exec(file.name)?.[0] ?? 'jpg'}`;

const photoPrefix = ({ label }: InspectionItem) => `${label.replace(/[^\p{L}\p{N}]+/gu, '-').slice(0, 80)}.`;

export const isPhotoOf = (item: InspectionItem, name: string): boolean => name.startsWith(photoPrefix(item));

/** Reads and judges what was entered. `photos` holds the names of the inspection's photos. */
export function fillForm(
  t: Catalogue,
  items: readonly InspectionItem[],
  typed: TypedAnswers,
  photos: readonly string[],
  lastMeter?: LastMeterReading,
): FilledItem[] {
  return items.map((item) => {
    const text = typed[item.key]?.trim() ?? '';
    const isMeter = item.type === 'meter';
    const isNumber = isMeter || item.type === 'reading';
    const reading = isNumber ? parseReading(t, text, { unit: item.unit, isMeter }) : {};
    let value = isNumber ? String(reading.value ?? '') : text;
    if (item.type === 'photo') value = String(photos.filter((name) => isPhotoOf(item, name)).length || '');
    const doubt = isMeter ? doubtAbout(t, reading.value, lastMeter) : undefined;
    const unconfirmed = typed[confirmedKey] === value ? undefined : doubt;
    const isOutside = Number(value) < Number(item.min) || Number(value) > Number(item.max);
    const failed = item.type === 'check' ? value === 'fail' : value !== '' && isOutside;
    return {
      item,
      label: item.optional === true ? t.maintenance.optional({ label: t.term(item.label) }) : t.term(item.label),
      answer: item.type === 'text' ? { note: text } : { value, note: failed ? (typed[noteKey(item)] ?? '') : '' },
      failed,
      reading,
      doubt,
      problem:
        reading.problem ??
        unconfirmed ??
        (value === '' && item.optional !== true ? t.maintenance.unanswered : undefined),
    };
  });
}

function doubtAbout(t: Catalogue, value: number | undefined, last: LastMeterReading | undefined): string | undefined {
  if (value === undefined || last === undefined) return undefined;
  if (value < last.reading) return t.maintenance.meterLower;
  return value - last.reading > last.maxIncrease ? t.maintenance.meterHigher : undefined;
}

export const answersOf = (filled: readonly FilledItem[]): Record<string, InspectionAnswer> =>
  Object.fromEntries(filled.map(({ item, answer }) => [item.key, answer]));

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
