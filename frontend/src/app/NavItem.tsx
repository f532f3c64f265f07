import { Tooltip } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import { memo } from 'react';
import { recordRequest } from '@/lib/recordQuery';
import { ListCount } from '@/records/list/ListCount';
import { useText } from '@/state/language';
import classes from './frame.module.css';
import type { SidebarEntry } from './sidebarEntries';

interface NavItemProps {
  entry: SidebarEntry;
  collapsed: boolean;
  /** the entry's screen is the current one */
  active: boolean;
}

/** A sidebar link. In a collapsed sidebar it shows only the icon. It is memoised, so that a navigation renders only two of them. */
export const NavItem = memo(function NavItem({ entry, collapsed, active }: NavItemProps) {
  const label = entry.label(useText());
  const { icon: EntryIcon, badge: Badge, view } = entry;
  const link = (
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
      {!collapsed && view !== undefined && <ListCount kinds={view.kinds} request={recordRequest(view.query)} />}
    </Link>
  );
  return collapsed ? (
    <Tooltip label={label} position="right">
      {link}
    </Tooltip>
  ) : (
    link
  );
});
