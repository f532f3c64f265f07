import { useQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import type { Page } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import type { RecordFilter } from '@/bridge/types';

/** Where a person was in a list, for as long as the program is open. */
export interface ListPlace {
  scroll: number;
  cursor: number;
  selected: ReadonlySet<string>;
}

const places = new Map<string, ListPlace>();
const nowhere: ListPlace = { scroll: 0, cursor: 0, selected: new Set() };

export function placeIn(list: string): ListPlace {
  return places.get(list) ?? nowhere;
}

export function rememberPlace(list: string, part: Partial<ListPlace>): void {
  places.set(list, { ...placeIn(list), ...part });
}

/** The records around one in the list that it was opened from, for going to the previous or next one. They stay as they were then, however the list changes with the work. */
export interface Neighbours {
  ids: readonly string[];
  /** records of the list before these, and all of them */
  first: number;
  total: number;
  /** what the program lists them by, for those beyond; null: there are no others */
  request: RecordFilter | null;
  /** the kinds whose records these are; without them, all tickets */
  kinds?: readonly string[];
}

const none: Neighbours = { ids: [], first: 0, total: 0, request: null };
const listAddress = '/tickets';

let neighbours = none;
/** what stands around a record that no list has opened; the list that another one was opened from is kept beside it */
let strays = none;
/** the address to go back to */
let from = listAddress;
/** by path: the whole address that was left last */
const lastSeen = new Map<string, string>();
/** the neighbours are those of a record that is just being opened */
let opening = false;

/** To be told by a list that opens one of its records. */
export function rememberNeighbours(next: Neighbours): void {
  neighbours = next;
  opening = true;
}

/** For a few tickets that are all there are. */
export function allOf(ids: readonly string[]): Neighbours {
  return { ids, first: 0, total: ids.length, request: null };
}

const isTicket = (path: string): boolean => /^\/tickets\/(?!new$)/.test(path);

/** To be told of every way from one address to another, so that a ticket leads back to where it was opened, whichever way it was. */
export function rememberWay(left: { pathname: string; href: string } | undefined, to: string): void {
  if (left !== undefined) lastSeen.set(left.pathname, left.href);
  if (
    isTicket(to) &&
    left !== undefined &&
    !isTicket(left.pathname) &&
    left.pathname !== '/tickets/new' &&
    left.pathname !== '/'
  ) {
    from = left.href;
    if (!opening && neighbours.ids.includes(to.split('/').at(-1) ?? '')) neighbours = none;
  }
  opening = false;
}

/** Where a list was left: its address with the filters that it had. */
export function asLeft(list: string): string | undefined {
  return lastSeen.get(list);
}

/** Where a ticket leads back to. */
export function wayBack(): string {
  return from;
}

const around = 200;

/** What stands around a record where those known so far end, or do not have it. */
export function joined(
  known: Neighbours,
  id: string,
  page: Pick<Page, 'rows' | 'offset' | 'total'> | undefined,
  list: ListedBy,
): Neighbours {
  if (page?.rows.some((row) => row.id === id) !== true) return known;
  return { ids: page.rows.map((row) => row.id), first: page.offset, total: page.total, ...list };
}

/** What the program lists records by. */
type ListedBy = Pick<Neighbours, 'request' | 'kinds'>;

/** The previous and the next record, and which of how many this is. Of one that no list has opened they are those of the usual list. */
export function useNeighbours(
  id: string,
  usual: ListedBy,
): { before: string | undefined; after: string | undefined; place: number; total: number } {
  const opened = neighbours.ids.includes(id);
  const known = opened ? neighbours : strays;
  const at = known.ids.indexOf(id);
  const last = known.first + known.ids.length >= known.total;
  const { request, kinds } = at >= 0 ? known : usual;
  const ends = at < 0 || (at === 0 && known.first > 0) || (at === known.ids.length - 1 && !last);
  const beside = { ...request, around: id };
  const ofTickets = useQuery({
    ...queries.ticketPage(beside, 0, around),
    enabled: ends && request !== null && kinds === undefined,
  });
  const ofRecords = useQuery({
    ...queries.recordPage(kinds ?? [], { ...beside, fields: ['-'] }, 0, around),
    enabled: ends && request !== null && kinds !== undefined,
  });
  const data = kinds === undefined ? ofTickets.data : ofRecords.data;
  const now =
    ends && request !== null ? joined(known, id, data, { request, ...(kinds === undefined ? {} : { kinds }) }) : known;
  useEffect(() => {
    if (opened) neighbours = now;
    else strays = now;
  }, [opened, now]);
  const place = now.ids.indexOf(id);
  return {
    before: place > 0 ? now.ids[place - 1] : undefined,
    after: place >= 0 ? now.ids[place + 1] : undefined,
    place: place < 0 ? -1 : now.first + place,
    total: now.total,
  };
}
