import { useLanguage } from '@/state/language';
import classes from './NavCount.module.css';

/** The count next to a sidebar entry. Renders nothing for zero. */
export function NavCount({ of }: { of: number | undefined }) {
  const language = useLanguage();
  return of === undefined || of === 0 ? null : <span className={classes.count}>{of.toLocaleString(language)}</span>;
}
