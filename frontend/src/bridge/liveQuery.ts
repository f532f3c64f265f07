import { queryOptions } from '@tanstack/react-query';
import { loaderOf, type ParamsOf, type ResponseOf, type Route } from './http';
import { keys } from './keys';

/** How often data that depends on the current time is refetched. */
const pollMs = 20_000;

/**
 * Query options for data that depends on records of many kinds. It is cached with the searches, which every edit
 * invalidates. It is also polled for as long as `dependsOnTime` returns true.
 */
export function liveQuery<R extends Route<'get'>>(
  route: R,
  params: ParamsOf<R> & object,
  dependsOnTime: (data: ResponseOf<R>) => boolean = () => false,
) {
  return queryOptions<ResponseOf<R>>({
    queryKey: [...keys.searches, route, params],
    queryFn: loaderOf(route, params),
    staleTime: pollMs,
    refetchInterval: ({ state }) => state.data !== undefined && dependsOnTime(state.data) && pollMs,
    refetchIntervalInBackground: true,
  });
}
