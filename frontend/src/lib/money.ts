import { parseNumber } from './numbers';
import { formatLocale } from './i18n';

/** Money is stored in hundredths of the currency's unit. */
export const moneyScale = 100;

/** Formats an amount in hundredths for a language, such as 1,249.00 or 1.249,00, with the currency if one is given. */
export function formatAmount(cents: number, language: string, currency = ''): string {
  const options = { minimumFractionDigits: 2, maximumFractionDigits: 2 };
  const amount = cents / moneyScale;
  if (!/^[A-Z]{3}$/.test(currency)) return amount.toLocaleString(formatLocale(language), options);
  return amount.toLocaleString(formatLocale(language), { ...options, style: 'currency', currency });
}

/**
 * Reads an amount as hundredths, also with the German ",-" for no cents. Null for anything else, a currency included: it may be the wrong
 * one.
 */
export const parseAmount = (typed: string, language: string): number | null =>
  parseNumber(typed.replace(/,[-–]\s*$/, ',00'), language, 2);
