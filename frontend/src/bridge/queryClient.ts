import { QueryClient } from '@tanstack/react-query';
import { ApiError } from './http';

/** Creates the query cache. Data never goes stale with time: change events invalidate it. */
export function newQueryClient(): QueryClient {
  return new QueryClient({
    defaultOptions: {
      queries: {
        staleTime: Infinity,
        gcTime: 10 * 60_000,
        // The program runs on this machine, so the browser's online state is irrelevant.
        networkMode: 'always',
        refetchOnWindowFocus: false,
        retry: (count, error) => error instanceof ApiError && error.status === 0 && count < 3,
        retryDelay: (count) => 300 * 2 ** count,
      },
      mutations: { networkMode: 'always', retry: false },
    },
  });
}
