import { formatLocale } from '@/lib/i18n';
import { numericDate, timeOfDay } from '@/lib/time';
import { useLanguage } from '@/state/language';
import classes from './sla.module.css';
import { siteZone } from '@/lib/zone';

interface NextOccurrencesProps {
  title: string;
  spans: readonly { from: string; to: string }[];
  /** The time zone for display. Defaults to the site's. */
  zone?: string;
}

/** Lists upcoming time ranges, such as opening hours or the occurrences of a recurring record. */
export function NextOccurrences({ title, spans, zone }: NextOccurrencesProps) {
  const language = useLanguage();
  if (spans.length === 0) return null;
  const format = new Intl.DateTimeFormat(formatLocale(language), {
    weekday: 'short',
    ...numericDate,
    ...timeOfDay(language),
    timeZone: zone ?? siteZone(),
  });
  return (
    <section className={classes.section} aria-label={title}>
      <h3 className={classes.title}>{title}</h3>
      <ol className={classes.opens}>
        {spans.map((span) => (
          <li key={span.from}>{format.formatRange(new Date(span.from), new Date(span.to))}</li>
        ))}
      </ol>
    </section>
  );
}
