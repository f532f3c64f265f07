import { Link } from '@tanstack/react-router';
import type { NavEntry } from '@/records/feature';
import { useIsOffered } from '@/records/useIsOffered';
import { useText } from '@/state/language';
import { Page } from '@/ui/page';
import classes from './administration.module.css';

/** Links to those of the entries that say what they are for, and that the user may use. */
export function AdministrationScreen({ entries }: { entries: readonly NavEntry[] }) {
  const t = useText();
  const isOffered = useIsOffered();
  return (
    <Page title={t.administration.title}>
      <ul className={classes.destinations}>
        {entries
          .filter((entry) => entry.about !== undefined && isOffered(entry))
          .map(({ to, search = {}, label, about, icon: EntryIcon }) => (
            <li key={label(t)}>
              <EntryIcon size={20} stroke={1.5} aria-hidden />
              <div>
                <Link to={to} search={search}>
                  {label(t)}
                </Link>
                <p className="muted">{about?.(t)}</p>
              </div>
            </li>
          ))}
      </ul>
    </Page>
  );
}
