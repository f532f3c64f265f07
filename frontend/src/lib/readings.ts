import type { Catalogue } from './i18n';
import { decimalSeparatorOf, parseNumber } from './numbers';

const readingDecimals = 4;

/** The fields of an inspection item that hold a reading as text. */
export const limitFields: readonly string[] = ['lower_limit', 'upper_limit'];

/** The fields that hold a meter's count. */
export const meterFields: readonly string[] = ['meter_reading', 'meter_interval'];

/** What a typed limit, reading or meter reading says. An empty text has neither a value nor a problem. */
export interface Reading {
  value?: number;
  problem?: string;
  /** the numbers that an ambiguous text may mean */
  choices?: number[];
}

export interface ReadingRules {
  /** it may follow the number */
  unit?: string | undefined;
  /** a meter counts in whole numbers from zero */
  isMeter?: boolean;
}

/** Removes a unit in any case, except where the case tells milli from mega. */
function withoutUnit(text: string, unit: string): string {
  const end = text.slice(-unit.length);
  const isSame = /^m./i.test(unit) ? end === unit : end.toLowerCase() === unit.toLowerCase();
  return unit !== '' && isSame ? text.slice(0, -unit.length).trim() : text;
}

/**
 * Reads a number by the same rule in every language, because people copy it from a display that has a language of its own. A single point
 * or comma is the decimal separator, unless exactly three digits follow it: then the person must choose.
 */
export function parseReading(t: Catalogue, typed: string, { unit = '', isMeter = false }: ReadingRules = {}): Reading {
  if (typed.trim() === '') return {};
  const text = withoutUnit(typed.trim(), unit.trim()).replace('−', '-');
  if (/^[-+]?\s*[1-9]\d*[.,]\d{3}$/.test(text)) {
    const whole = Number(text.replace(/[.,\s]/g, ''));
    return { problem: t.maintenance.ambiguous, choices: isMeter ? [whole] : [whole, whole / 1000] };
  }
  const decimals = isMeter ? 0 : readingDecimals;
  // The language matters to `parseNumber` only for the ambiguous texts above.
  const scaled = parseNumber(text, 'en', decimals);
  if (scaled !== null && !(isMeter && scaled < 0)) return { value: scaled / 10 ** decimals };
  const isNumber = parseNumber(text.replace(/\d{5,}/g, '1'), 'en', readingDecimals) !== null;
  if (!isNumber) {
    const hasOtherUnit = unit !== '' && /^[-+]?[\d.,\s]*\d\s*[^\d.,\s]+$/.test(text);
    return { problem: hasOtherUnit ? t.maintenance.otherUnit({ unit }) : t.maintenance.notNumber };
  }
  if (isMeter && /^-|[.,]\d*$/.test(text)) return { problem: t.maintenance.notCount };
  const hasManyDecimals = /[.,]\d{4}0*[1-9]\d*$/.test(text);
  return { problem: hasManyDecimals ? t.maintenance.tooManyDecimals({ max: decimals }) : t.maintenance.tooLarge };
}

/** Writes a number with a decimal point so that it is not ambiguous: a fourth decimal follows three. */
export const plainReading = (value: number | string): string =>
  Number(value)
    .toLocaleString('en', { maximumFractionDigits: 9, useGrouping: false })
    .replace(/^-?[1-9]\d*\.\d{3}$/, '$&0');

/** Writes a number so that neither a person nor `parseReading` can misread it. Narrow spaces group five digits or more. */
export function formatReading(value: number | string, language: string, unit = ''): string {
  const grouped = plainReading(value).replace(/^-?\d{5,}/, (whole) => whole.replace(/\B(?=(\d{3})+$)/g, '\u202F'));
  return `${grouped.replace('.', decimalSeparatorOf(language))} ${unit}`.trim();
}
