import { Tooltip } from '@mantine/core';
import { Link, useRouterState } from '@tanstack/react-router';
import { useLanguage } from '@/state/language';
import type { NavEntry } from '@/records/feature';
import classes from './frame.module.css';

/** A sidebar link. In a collapsed sidebar it shows only the icon. */
export function NavItem({ place, folded }: { place: NavEntry; folded: boolean }) {
  const language = useLanguage();
  const path = useRouterState({ select: (state) => state.location.pathname });
  const active = path === place.to || path.startsWith(`${place.to}/`);
  const label = place.label[language];
  const { icon: EntryIcon, badge: Badge } = place;
  return (
    <Tooltip label={label} position="right" disabled={!folded}>
      <Link
        to={place.to}
        search={place.search ?? {}}
        className={classes.place ?? ''}
        data-active={active}
        aria-current={active ? 'page' : undefined}
        {...(folded ? { 'aria-label': label } : {})}
      >
        <EntryIcon size={18} stroke={1.5} aria-hidden />
        {!folded && <span className="ellipsis">{label}</span>}
        {!folded && Badge !== undefined && <Badge />}
      </Link>
    </Tooltip>
  );
}
