import { Tooltip } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import type { NavEntry } from '@/records/feature';
import { useText } from '@/state/language';
import classes from './frame.module.css';

interface NavItemProps {
  entry: NavEntry;
  collapsed: boolean;
  /** the entry's screen is the current one */
  active: boolean;
  /** shown after the label */
  children: ReactNode;
}

/** A sidebar link. In a collapsed sidebar it shows only the icon. */
export function NavItem({ entry, collapsed, active, children }: NavItemProps) {
  const label = entry.label(useText());
  const { icon: EntryIcon, badge: Badge } = entry;
  return (
    <Tooltip label={label} position="right" disabled={!collapsed}>
      <Link
        to={entry.to}
        search={entry.search ?? {}}
        className={classes.place ?? ''}
        activeOptions={{ exact: true }}
        data-active={active}
        aria-current={active ? 'page' : undefined}
        {...(collapsed ? { 'aria-label': label } : {})}
      >
        <EntryIcon size={18} stroke={1.5} aria-hidden />
        {!collapsed && <span className="ellipsis">{label}</span>}
        {!collapsed && Badge !== undefined && <Badge />}
        {!collapsed && children}
      </Link>
    </Tooltip>
  );
}
