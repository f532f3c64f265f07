import { parseNumber } from './numbers';
import { formatLocale } from './i18n';

/** Money is stored in hundredths of the currency's unit. */
export const moneyScale = 100;

/** Formats an amount in hundredths for a language, such as 1,249.00 or 1.249,00, followed by the currency code, as in reports. */
export function formatAmount(cents: number, language: string, currency = ''): string {
  const options = { minimumFractionDigits: 2, maximumFractionDigits: 2 };
  const amount = (cents / moneyScale).toLocaleString(formatLocale(language), options);
  return /^[A-Z]{3}$/.test(currency) ? `${amount}\u00a0${currency}` : amount;
}

/**
 * Reads an amount as hundredths, also with the German ",-" for no cents. Null for anything else, a currency included: it may be the wrong
 * one.
 */
export const parseAmount = (typed: string, language: string): number | null =>
  parseNumber(typed.replace(/,[-–]\s*$/, ',00'), language, 2);
