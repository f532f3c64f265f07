import { useDisclosure } from '@mantine/hooks';
import {
  IconAdjustmentsHorizontal,
  IconLayoutSidebarLeftCollapse,
  IconLayoutSidebarLeftExpand,
  IconPin,
} from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { Link, useRouterState } from '@tanstack/react-router';
import { useMemo } from 'react';
import { queries } from '@/bridge/queries';
import { parseSearch } from '@/lib/search';
import { listEntry, type NavGroup } from '@/records/feature';
import { useAllKinds } from '@/records/kinds';
import { useText } from '@/state/language';
import { usePinnedViews } from '@/state/pinnedViews';
import { useSavedViews } from '@/state/savedViews';
import { useSidebarChoices } from '@/state/sidebarChoices';
import { Dialog } from '@/ui/Dialog';
import { IconButton } from '@/ui/buttons';
import { useMeta } from '@/state/metadata';
import { useIsOffered } from '@/records/useIsOffered';
import { navEntries, queues } from './features';
import classes from './frame.module.css';
import { NavItem } from './NavItem';
import { SidebarEditor } from './SidebarEditor';
import { addressOf, findCurrentEntry, groupOf, type SidebarEntry } from './sidebarEntries';
import { collapsibleGroups, SidebarGroup } from './SidebarGroup';

/** Returns all entries of the sidebar: the daily screens, the queues, the other screens, the pinned views and the other record kinds. */
function useSidebarEntries(): SidebarEntry[] {
  const [pins] = usePinnedViews();
  const views = useSavedViews();
  const pinned = pins.flatMap(({ id, path }): SidebarEntry[] => {
    const view = views?.find((saved) => saved.id === id);
    return view === undefined
      ? []
      : [{ to: path, search: { saved: id }, label: () => view.title, icon: IconPin, group: 'top', view }];
  });
  const kinds = useAllKinds();
  const otherKinds = useMemo(
    () => kinds.filter((kind) => kind.generic || kind.inOtherKinds === true).map(listEntry),
    [kinds],
  );
  const hasSeveralSites = (useMeta()?.sites.length ?? 0) > 1;
  const screens = navEntries.filter(({ needsSeveralSites }) => hasSeveralSites || !needsSeveralSites);
  const isOffered = useIsOffered();
  const isOnTop = ({ group }: SidebarEntry) => group === 'top';
  return [
    ...screens.filter(isOnTop),
    ...queues,
    ...screens.filter((entry) => !isOnTop(entry)),
    ...pinned,
    ...otherKinds,
  ].filter(isOffered);
}

/** The main navigation, in groups. `collapsed` shows only icons. Without `toggle` it has no collapse button. */
export function Sidebar({ collapsed, toggle }: { collapsed: boolean; toggle: (() => void) | undefined }) {
  const t = useText();
  const may = useQuery(queries.me()).data?.may ?? {};
  const entries = useSidebarEntries();
  const [choices] = useSidebarChoices();
  const [isEditing, editor] = useDisclosure();
  const placeOf = (entry: SidebarEntry) => groupOf(entry, may, choices[addressOf(entry)]);
  // Selecting the position keeps the sidebar from rendering again while the user stays within one entry.
  const currentAt = useRouterState({
    select: ({ location }) => {
      const found = findCurrentEntry(entries.filter(placeOf), location.pathname, parseSearch(location.searchStr));
      return entries.findIndex((entry) => entry === found);
    },
  });
  const current = entries[currentAt];
  const itemsOf = (group: NavGroup) =>
    entries
      .filter((entry) => placeOf(entry) === group)
      .map((entry) => (
        <li key={addressOf(entry)}>
          <NavItem entry={entry} collapsed={collapsed} active={entry === current} />
        </li>
      ));
  const ToggleIcon = collapsed ? IconLayoutSidebarLeftExpand : IconLayoutSidebarLeftCollapse;
  return (
    <nav className={classes.sidebar} aria-label={t.frame.navigation}>
      <Link to="/my-work" className={classes.brand ?? ''}>
        <img src="/holdfast.svg" alt={collapsed ? t.frame.product : ''} width={24} height={24} />
        {!collapsed && <span>{t.frame.product}</span>}
      </Link>
      <div className={classes.upper}>
        <ul>{itemsOf('top')}</ul>
        {collapsibleGroups.map((group) => (
          <SidebarGroup
            key={group}
            group={group}
            iconsOnly={collapsed}
            containsCurrent={current !== undefined && placeOf(current) === group}
            items={itemsOf(group)}
          />
        ))}
      </div>
      <ul className={classes.lower}>{itemsOf('bottom')}</ul>
      <div className={classes.tools}>
        {toggle !== undefined && (
          <IconButton onClick={toggle} aria-label={collapsed ? t.frame.expand : t.frame.collapse}>
            <ToggleIcon size={18} stroke={1.5} />
          </IconButton>
        )}
        <IconButton onClick={editor.open} aria-label={t.frame.customise} title={t.frame.customise}>
          <IconAdjustmentsHorizontal size={18} stroke={1.5} />
        </IconButton>
      </div>
      <Dialog opened={isEditing} onClose={editor.close} title={t.frame.customise} size="sm">
        <SidebarEditor entries={entries.filter(({ view }) => view === undefined)} may={may} />
      </Dialog>
    </nav>
  );
}
