import type { SearchParams } from '@/lib/search';
import type { NavEntry, NavGroup } from '@/records/feature';
import type { SavedView } from '@/state/savedViews';
import type { SidebarChoice } from '@/state/sidebarChoices';

export interface SidebarEntry extends NavEntry {
  /** the saved view that the entry opens, if it is a pinned one */
  view?: SavedView;
}

/** Returns the address that an entry opens, which identifies it. */
export const addressOf = ({ to, search }: NavEntry): string =>
  search === undefined ? to : `${to}?${new URLSearchParams(search).toString()}`;

/**
 * Returns the sidebar group of an entry for a user with the permissions in `may`, or undefined if the sidebar lacks it. A permission that
 * is not known yet counts as granted.
 */
export function groupOf(
  { group = 'more', usedWith }: NavEntry,
  may: Readonly<Record<string, boolean>>,
  { pinned, hidden }: SidebarChoice = {},
): NavGroup | undefined {
  if (hidden === true) return undefined;
  if (pinned === true) return 'top';
  const isUnused = usedWith?.every((permission) => may[permission] === false) === true;
  if (isUnused || group === 'administration' || group === 'search') return hidden === false ? 'more' : undefined;
  return pinned === false && group === 'top' ? 'more' : group;
}

/** Returns the first entry that the current address belongs to. A queue or a pinned view takes precedence over its list. */
export function findCurrentEntry(
  entries: readonly NavEntry[],
  path: string,
  search: SearchParams,
): NavEntry | undefined {
  const onPath = entries.filter(({ to, subLists = [] }) =>
    [to, ...subLists].some((one) => path === one || path.startsWith(`${one}/`)),
  );
  const matchesSearch = (entry: NavEntry) =>
    entry.search !== undefined && Object.entries(entry.search).every(([name, value]) => search[name] === value);
  return onPath.find(matchesSearch) ?? onPath.find((entry) => entry.search === undefined);
}
