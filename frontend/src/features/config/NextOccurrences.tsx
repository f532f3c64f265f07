import { useLanguage } from '@/state/language';
import classes from './sla.module.css';
import { siteZone } from '@/lib/zone';

interface OpensProps {
  title: string;
  spans: readonly { from: string; to: string }[];
  /** in which they are shown; left out: this computer's */
  zone?: string;
}

/** The next times at which something opens or comes. */
export function Opens({ title, spans, zone }: OpensProps) {
  const language = useLanguage();
  if (spans.length === 0) return null;
  const format = new Intl.DateTimeFormat(language, {
    weekday: 'short',
    day: '2-digit',
    month: '2-digit',
    year: 'numeric',
    hour: '2-digit',
    minute: '2-digit',
    timeZone: zone ?? siteZone(),
  });
  return (
    <section className={classes.section} aria-label={title}>
      <h3 className={classes.title}>{title}</h3>
      <ol className={classes.opens}>
        {spans.map((one) => (
          <li key={one.from}>{format.formatRange(new Date(one.from), new Date(one.to))}</li>
        ))}
      </ol>
    </section>
  );
}
