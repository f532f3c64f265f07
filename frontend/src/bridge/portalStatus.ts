import { queryOptions } from '@tanstack/react-query';
import { loaderOf } from './http';
import { keys } from './keys';

/** Asks the portal's public address for its first page. It is asked again after each edit of a portal. */
export const portalStatusQuery = queryOptions({
  queryKey: [...keys.listOf('portal'), 'status'],
  queryFn: loaderOf('/portal-status', {}),
  staleTime: 0,
});
