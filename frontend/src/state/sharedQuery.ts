import {
  type QueryClient,
  type QueryKey,
  QueryObserver,
  type QueryObserverOptions,
  notifyManager,
  useQueryClient,
} from '@tanstack/react-query';
import { useSyncExternalStore } from 'react';

/**
 * Returns a hook that gives a query's data, or undefined while it loads. All its callers share one observer. It is meant for the queries that
 * dozens of components on each screen read, for each of which `useQuery` would create an observer and notify all the others.
 */
export function sharedQuery<Response, Data, Key extends QueryKey>(
  query: QueryObserverOptions<Response, Error, Data, Response, Key>,
): () => Data | undefined {
  const observe = (client: QueryClient) => {
    const options = client.defaultQueryOptions(query);
    const observer = new QueryObserver(client, options);
    return {
      subscribe: (onChange: () => void) => {
        // The cache may have replaced the query while nothing was subscribed.
        if (!observer.hasListeners()) observer.setOptions(options);
        return observer.subscribe(notifyManager.batchCalls(onChange));
      },
      read: () => (observer.hasListeners() ? observer.getCurrentResult() : observer.getOptimisticResult(options)).data,
    };
  };
  const stores = new WeakMap<QueryClient, ReturnType<typeof observe>>();
  return function useSharedQuery() {
    const client = useQueryClient();
    const store = stores.get(client) ?? observe(client);
    stores.set(client, store);
    return useSyncExternalStore(store.subscribe, store.read);
  };
}
