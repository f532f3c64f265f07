import { queryOptions } from '@tanstack/react-query';
import { liveQuery } from '@/bridge/liveQuery';

/** A plan's outage readiness. Reports arrive without an edit, so it is polled, and faster while devices are answering a check. */
export const readinessQuery = (id: string) =>
  queryOptions({
    ...liveQuery('/plans/{id}/readiness', { path: { id } }),
    staleTime: 0,
    refetchInterval: ({ state }) => (state.data?.state === 'checking' ? 1000 : 5000),
    refetchIntervalInBackground: false,
  });
