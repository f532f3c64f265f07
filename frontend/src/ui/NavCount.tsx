import { formatLocale } from '@/lib/i18n';
import { useLanguage } from '@/state/language';
import classes from './NavCount.module.css';

/** The count next to a sidebar entry. Renders nothing for zero. */
export function NavCount({ count }: { count: number | undefined }) {
  const language = useLanguage();
  return count === undefined || count === 0 ? null : (
    <span className={classes.count}>{count.toLocaleString(formatLocale(language))}</span>
  );
}
