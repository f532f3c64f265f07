import { Tooltip } from '@mantine/core';
import { Link, useRouterState } from '@tanstack/react-router';
import type { NavEntry } from '@/records/feature';
import { useText } from '@/state/language';
import classes from './frame.module.css';

/** A sidebar link. In a collapsed sidebar it shows only the icon. */
export function NavItem({ entry, collapsed }: { entry: NavEntry; collapsed: boolean }) {
  const path = useRouterState({ select: (state) => state.location.pathname });
  const active = path === entry.to || path.startsWith(`${entry.to}/`);
  const label = entry.label(useText());
  const { icon: EntryIcon, badge: Badge } = entry;
  return (
    <Tooltip label={label} position="right" disabled={!collapsed}>
      <Link
        to={entry.to}
        search={entry.search ?? {}}
        className={classes.place ?? ''}
        data-active={active}
        aria-current={active ? 'page' : undefined}
        {...(collapsed ? { 'aria-label': label } : {})}
      >
        <EntryIcon size={18} stroke={1.5} aria-hidden />
        {!collapsed && <span className="ellipsis">{label}</span>}
        {!collapsed && Badge !== undefined && <Badge />}
      </Link>
    </Tooltip>
  );
}
