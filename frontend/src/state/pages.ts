import { keepPreviousData, useQueries, useQuery } from '@tanstack/react-query';
import { useCallback, useMemo } from 'react';
import type { FacetCount, RecordRow, Row } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import type { RecordFilter, RecordPage } from '@/bridge/types';

export const pageRows = 200;

export interface PagedRows<R extends Row = Row> {
  total: number | undefined;
  facets: Record<string, FacetCount[]>;
  /** the rows that the list begins with */
  first: readonly R[];
  /** the row at an index, undefined while its page is on its way */
  rowAt: (index: number) => R | undefined;
  /** of a grouped list */
  groups: readonly FacetCount[];
  /** filters that mean nothing any more */
  leftOut: readonly string[];
  error: unknown;
  refetch: () => void;
}

/** The pages that hold the rows first to last; a list shows only what is on the screen. */
export function pagesFor(first: number, last: number): number[] {
  const pages: number[] = [];
  for (let page = Math.floor(Math.max(0, first) / pageRows); page <= Math.floor(Math.max(0, last) / pageRows); page++)
    pages.push(page);
  return pages;
}

/**
 * The records of a query, read page by page around what is visible. Pages that left the screen stay as they were read;
 * a change marks them, and they are read again when they come back.
 */
export function usePagedRecords(
  kinds: readonly string[],
  query: RecordFilter,
  first: number,
  last: number,
): PagedRows<RecordRow> {
  const head = useQuery({ ...queries.recordPage(kinds, query, 0, pageRows), placeholderData: keepPreviousData });
  const pages = usePages(first, last);
  return usePagedRows(
    head,
    useQueries({
      queries: pages.map((page) => queries.recordPage(kinds, query, page * pageRows, pageRows)),
      combine: recordsOf,
    }),
    pages,
  );
}

/** Rows that are read before they are scrolled into view. */
const ahead = 20;

/** The same list of pages as long as rows of the same ones are near. */
function usePages(first: number, last: number): number[] {
  const named = pagesFor(first - ahead, last + ahead)
    .filter((page) => page !== 0)
    .join();
  return useMemo(
    () =>
      named
        .split(',')
        .filter((page) => page !== '')
        .map(Number),
    [named],
  );
}

interface ReadPage {
  data: RecordPage | undefined;
}

/** The same list as long as its pages are the same, so that a moving cursor draws no row again. */
const recordsOf = (results: readonly ReadPage[]): (RecordPage | undefined)[] => results.map((result) => result.data);
const none: readonly never[] = [];
const noFacets: Record<string, FacetCount[]> = {};

function usePagedRows(
  head: ReadPage & { error: unknown; refetch: () => unknown },
  rest: readonly (RecordPage | undefined)[],
  pages: readonly number[],
): PagedRows<RecordRow> {
  const headRows = head.data?.rows;
  const rowAt = useCallback(
    (index: number) => {
      const page = Math.floor(index / pageRows);
      const rows = page === 0 ? headRows : rest[pages.indexOf(page)]?.rows;
      return rows?.[index - page * pageRows];
    },
    [headRows, rest, pages],
  );
  return {
    total: head.data?.total,
    facets: head.data?.facets ?? noFacets,
    first: headRows ?? none,
    rowAt,
    groups: head.data?.groups ?? none,
    leftOut: head.data?.leftOut ?? none,
    error: head.error,
    refetch: () => void head.refetch(),
  };
}
