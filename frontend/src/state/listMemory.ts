import { useQuery } from '@tanstack/react-query';
import { use, useEffect } from 'react';
import type { Page } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import type { RecordFilter } from '@/bridge/types';
import { PrerenderContext } from './expectedScreen';

/** The scroll position and cursor of a list. They are kept in memory only. */
export interface ListPosition {
  scroll: number;
  cursor: number;
}

const positions = new Map<string, ListPosition>();
const startPosition: ListPosition = { scroll: 0, cursor: 0 };

/** Returns a list's remembered scroll position and active row, or the top of the list if there is none. */
export function positionIn(list: string): ListPosition {
  return positions.get(list) ?? startPosition;
}

/** Updates a list's remembered scroll position or active row. They are kept in memory until the page reloads. */
export function rememberPosition(list: string, part: Partial<ListPosition>): void {
  positions.set(list, { ...positionIn(list), ...part });
}

/**
 * The records around the open one in the list that it was opened from, for previous and next. This is a snapshot, so
 * that working on a record does not reorder it.
 */
export interface Neighbours {
  ids: readonly string[];
  /** The offset of `ids` in the list. */
  first: number;
  total: number;
  /** The query that loads more of the list; null when `ids` is complete. */
  request: RecordFilter | null;
  /** The kinds in the list; undefined means all tickets. */
  kinds?: readonly string[];
}

const none: Neighbours = { ids: [], first: 0, total: 0, request: null };
const listAddress = '/tickets';

let neighbours = none;
/**
 * The neighbours of a record that was not opened from a list. They are separate so that `neighbours` survives a detour.
 */
let unlistedNeighbours = none;
let returnAddress = listAddress;
/** The full address last seen for each path. */
const lastSeen = new Map<string, string>();
/** True between a list's `rememberNeighbours` and the navigation that follows it. */
let opening = false;

/** Remembers the list from which a record is being opened, so that its page can offer the previous and next record. */
export function rememberNeighbours(next: Neighbours): void {
  neighbours = next;
  opening = true;
}

/** Returns the data for previous and next record navigation through a fully loaded list of ids, which needs no further requests. */
export function fixedNeighbours(ids: readonly string[]): Neighbours {
  return { ids, first: 0, total: ids.length, request: null };
}

/** Reports whether a URL path is the page of an existing ticket. */
const isTicket = (path: string): boolean => /^\/tickets\/(?!new$)/.test(path);

/**
 * Remembers the address being left; it must be called on every navigation. When a ticket is opened, other than from a
 * ticket, the new-ticket form or "/", that address becomes the one to return to. The remembered previous and next
 * tickets are then forgotten if one of them was opened from outside their list.
 */
export function trackNavigation(left: { pathname: string; href: string } | undefined, to: string): void {
  if (left !== undefined) lastSeen.set(left.pathname, left.href);
  if (
    isTicket(to) &&
    left !== undefined &&
    !isTicket(left.pathname) &&
    left.pathname !== '/tickets/new' &&
    left.pathname !== '/'
  ) {
    returnAddress = left.href;
    if (!opening && neighbours.ids.includes(to.split('/').at(-1) ?? '')) neighbours = none;
  }
  opening = false;
}

/** Returns the last address of a list, including its filters. */
export function lastAddressOf(list: string): string | undefined {
  return lastSeen.get(list);
}

/** Returns the address of the screen from which a ticket was last opened; initially that of the ticket list. */
export function ticketReturnAddress(): string {
  return returnAddress;
}

const neighbourPageSize = 200;

/** Returns the data for previous and next record navigation: built from `page` if that contains the record `id`, or else `known`. */
export function extendNeighbours(
  known: Neighbours,
  id: string,
  page: Pick<Page, 'rows' | 'offset' | 'total'> | undefined,
  list: ListSource,
): Neighbours {
  if (page?.rows.some((row) => row.id === id) !== true) return known;
  return { ids: page.rows.map((row) => row.id), first: page.offset, total: page.total, ...list };
}

/** The query and kinds that define a list. */
type ListSource = Pick<Neighbours, 'request' | 'kinds'>;

/**
 * Returns the ids of the previous and next record and the record's zero-based position in the list (-1 if unknown),
 * fetching and remembering more of the list when needed. A record that was not opened from a list uses `defaultList`.
 */
export function useNeighbours(
  id: string,
  defaultList: ListSource,
): { before: string | undefined; after: string | undefined; position: number; total: number } {
  use(PrerenderContext); // A page that was rendered ahead learns its list only when it is opened.
  const opened = neighbours.ids.includes(id);
  const known = opened ? neighbours : unlistedNeighbours;
  const at = known.ids.indexOf(id);
  const last = known.first + known.ids.length >= known.total;
  const { request, kinds } = at >= 0 ? known : defaultList;
  const needsMore = at < 0 || (at === 0 && known.first > 0) || (at === known.ids.length - 1 && !last);
  const filter = { ...request, around: id };
  const ofTickets = useQuery({
    ...queries.ticketPage(filter, 0, neighbourPageSize),
    enabled: needsMore && request !== null && kinds === undefined,
  });
  const ofRecords = useQuery({
    ...queries.recordPage(kinds ?? [], { ...filter, fields: ['-'] }, 0, neighbourPageSize),
    enabled: needsMore && request !== null && kinds !== undefined,
  });
  const data = kinds === undefined ? ofTickets.data : ofRecords.data;
  const current =
    needsMore && request !== null
      ? extendNeighbours(known, id, data, { request, ...(kinds === undefined ? {} : { kinds }) })
      : known;
  useEffect(() => {
    if (opened) neighbours = current;
    else unlistedNeighbours = current;
  }, [opened, current]);
  const index = current.ids.indexOf(id);
  return {
    before: index > 0 ? current.ids[index - 1] : undefined,
    after: index >= 0 ? current.ids[index + 1] : undefined,
    position: index < 0 ? -1 : current.first + index,
    total: current.total,
  };
}
