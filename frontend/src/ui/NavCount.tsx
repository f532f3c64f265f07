import { useLanguage } from '@/state/language';
import classes from './NavCount.module.css';

/** How much waits in a place, beside its name in the sidebar; nothing where nothing does. */
export function PlaceCount({ of }: { of: number | undefined }) {
  const language = useLanguage();
  return of === undefined || of === 0 ? null : <span className={classes.count}>{of.toLocaleString(language)}</span>;
}
