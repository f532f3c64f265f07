import { queryOptions } from '@tanstack/react-query';
import { call, type Query, type Route, to } from './http';
import { keys } from './keys';

/** How often what changes with time alone is asked for again. */
const passingMs = 20_000;

/** Asks for what changes with records of many kinds, and so is kept with the searches; `passes` says that time changes it too. */
export function asking<T>(route: Route, id = '', query: Query = {}, passes: (data: T) => boolean = () => false) {
  return queryOptions({
    queryKey: [...keys.searches, route, id, query],
    queryFn: ({ signal }) => call<T>('GET', to(route, { id, name: id }), { query, signal }),
    staleTime: passingMs,
    refetchInterval: ({ state }) => state.data !== undefined && passes(state.data) && passingMs,
    refetchIntervalInBackground: true,
  });
}
