import { parseNumber } from './numbers';

/** Money is stored in hundredths of the currency's unit. */
export const moneyScale = 100;

/** An amount as people of the language write it: 1,249.00 or 1.249,00, with the currency where there is one. */
export function amountText(cents: number, language: string, currency = ''): string {
  const options = { minimumFractionDigits: 2, maximumFractionDigits: 2 };
  const amount = cents / moneyScale;
  if (!/^[A-Z]{3}$/.test(currency)) return amount.toLocaleString(language, options);
  return amount.toLocaleString(language, { ...options, style: 'currency', currency });
}

/** Reads an amount as hundredths. A currency symbol or code may stand before or after it, and German ",-" for no cents. Null: no amount. */
export function parseAmount(typed: string, language: string): number | null {
  const withoutCurrency = (all: string, mark: string) =>
    mark.length === 1 || Intl.supportedValuesOf('currency').includes(mark) ? all.replace(mark, '') : all;
  const number = typed
    .trim()
    .replace(/^[-−]?(\p{Sc}|[A-Z]{3})/u, withoutCurrency)
    .replace(/(\p{Sc}|[A-Z]{3})$/u, withoutCurrency)
    .replace(/,[-–]\s*$/, ',00');
  return parseNumber(number, language, 2);
}
