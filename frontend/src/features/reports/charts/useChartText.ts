import { formatLocale } from '@/lib/i18n';
import { formatPercentages } from '@/lib/numbers';
import { useLanguage, useText } from '@/state/language';
import type { Axis, Group, Value } from './series';

/** Returns the functions that write a chart's values and labels in the reader's language. */
export function useChartText() {
  const t = useText();
  const language = useLanguage();
  const locale = formatLocale(language);
  const number = (text: string) => formatPercentages(text, language);
  const withBasis = ({ text, basis }: Value) => (basis === undefined ? number(text) : `${number(text)} (${basis})`);
  return {
    locale,
    number,
    withBasis,
    /** Says everything about a value, for tooltips and screen readers. */
    describe: (value: Value) =>
      [
        value.missing ?? withBasis(value),
        value.previous?.change != null && t.charts.changeOf({ change: number(value.previous.changeText) }),
        value.met !== undefined && (value.met ? t.charts.targetMet : t.charts.targetMissed),
      ]
        .filter(Boolean)
        .join(', '),
    /** Shortens the label of a day, week or month for an axis. */
    tick: (axis: Axis, { key, label }: Group) => {
      const week = /^\d{4}-W(\d\d)$/.exec(key)?.[1];
      // Beyond a year, a day or week would be ambiguous without its year.
      if (axis.groups.length > (week === undefined ? 366 : 53)) return label;
      if (axis.time && week !== undefined) return t.reports.week({ week: Number(week) });
      if (!axis.time || !/^\d{4}-(0[1-9]|1[0-2])(-\d\d)?$/.test(key)) return label;
      const parts: Intl.DateTimeFormatOptions =
        key.length > 'yyyy-mm'.length ? { day: 'numeric' } : { year: 'numeric' };
      return new Date(key).toLocaleDateString(locale, { ...parts, month: 'short', timeZone: 'UTC' });
    },
  };
}
