import { queryOptions } from '@tanstack/react-query';
import { loaderOf } from '@/bridge/http';
import { keys } from '@/bridge/keys';

/** Tickets become overdue, and devices sync, without any record changing. */
const refetchInterval = 60_000;

/** The first two are grouped with the searches, because they depend on records of several kinds. */
export const siteQueries = {
  overview: () =>
    queryOptions({ queryKey: [...keys.searches, 'sites'], queryFn: loaderOf('/sites/overview', {}), refetchInterval }),
  home: (id: string) =>
    queryOptions({
      queryKey: [...keys.searches, 'sites', id],
      queryFn: loaderOf('/sites/{id}/home', { path: { id } }),
      refetchInterval,
    }),
  regions: () =>
    queryOptions({
      queryKey: [...keys.meta, 'holiday-regions'],
      queryFn: loaderOf('/holiday-regions', {}),
      staleTime: Infinity,
    }),
};
