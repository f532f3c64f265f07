import { formatLocale } from './i18n';

/** The largest number of digits, decimals included, that stays exact. */
const digitsMax = 15;

export const decimalSeparatorOf = (language: string): string =>
  new Intl.NumberFormat(formatLocale(language)).formatToParts(1.5).find((part) => part.type === 'decimal')?.value ??
  '.';

/** India groups the digits above the thousands in pairs: 1,23,45,678. */
const lakhGrouping = /^[1-9]\d?(,\d\d)+,\d{3}$/;

/**
 * Splits a typed number at `decimalSeparator` into its whole and fractional digits, dropping thousands separators (points, commas, spaces
 * or apostrophes). Returns null if the text is not such a number.
 */
function splitDecimal(text: string, decimalSeparator: string): { whole: string; fraction: string } | null {
  const [whole = '', fraction = '', ...more] = text.split(decimalSeparator);
  const grouped = /^[1-9]\d{0,2}([.,\s'’])\d{3}(\1\d{3})*$/.test(whole) || lakhGrouping.test(whole);
  if (more.length > 0 || !(grouped || /^\d*$/.test(whole)) || !/^\d*$/.test(fraction)) return null;
  return whole + fraction === '' ? null : { whole: whole.replace(/\D/g, ''), fraction };
}

/**
 * Parses a localised number (1,249.5 or 1.249,5) into an integer scaled by 10^decimals: with two decimals, 12.5 is 1250. The other
 * language's format is accepted if it is unambiguous. Returns null for anything that would have to be guessed or rounded, such as an
 * English amount of "1.800".
 */
export function parseNumber(typed: string, language: string, decimals: number): number | null {
  const [, minus, text = ''] = /^(?:\+|([-−]))?\s*(.*)$/s.exec(typed.trim()) ?? [];
  const own = decimalSeparatorOf(language);
  const parts = splitDecimal(text, own) ?? splitDecimal(text, own === '.' ? ',' : '.');
  if (parts === null) return null;
  const mayBeThousands = /^[1-9]\d{0,2}[.,]\d{3}$/.test(text) && parts.fraction.length > decimals;
  const fraction = parts.fraction.replace(/0+$/, '');
  const digits = parts.whole + fraction.padEnd(decimals, '0');
  if (mayBeThousands || fraction.length > decimals || digits.length > digitsMax) return null;
  return minus === undefined ? Number(digits) : 0 - Number(digits);
}

/** Formats an integer scaled by 10^decimals as a localised number without grouping, so that `parseNumber` reads it back the same. */
export const formatNumber = (count: number, language: string, decimals: number): string =>
  (count / 10 ** decimals).toLocaleString(formatLocale(language), {
    maximumFractionDigits: decimals,
    useGrouping: false,
  });

/** The field that holds an exchange rate, as text with a decimal point or comma. */
export const rateField = 'unit_worth';

/** Writes a stored exchange rate with the language's decimal separator. */
export const formatExchangeRate = (stored: string, language: string): string =>
  stored.replace(/[.,]/, decimalSeparatorOf(language));

/** Text fields that hold a decimal number as it was typed, possibly with a unit. */
export const decimalFields: ReadonlySet<string> = new Set(['target', 'baseline', 'measured_result', 'risk_rate']);

/** Spaces the percent signs in a text as the locale does: 80.0% in English and 80,0 % in German. */
export function formatPercentages(text: string, language: string): string {
  if (!text.includes('%')) return text;
  const spaced = /\s%/.test((1).toLocaleString(formatLocale(language), { style: 'percent' }));
  return text.replace(/(\d)\s?%/g, spaced ? '$1 %' : '$1%');
}

/** Writes a typed value such as "99.5 %" with the language's decimal separator, unless the separator could be one of thousands. */
export const formatTypedDecimal = (typed: string, language: string): string =>
  formatPercentages(
    /^(0[.,]\d+\D*|\d+[.,](\d{1,2}\D*|\d+\s*%))$/.test(typed)
      ? typed.replace(/[.,]/, decimalSeparatorOf(language))
      : typed,
    language,
  );
