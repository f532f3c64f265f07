import { queryOptions } from '@tanstack/react-query';
import type { SoftwareUpdates } from './api.gen';
import { loaderOf } from './http';
import { keys } from './keys';

const downloadPollMs = 3000;

/** The software updates as this device sees them. No event announces a package's arrival, so it polls during a download. */
export const updatesQuery = queryOptions<SoftwareUpdates>({
  queryKey: [...keys.listOf('software_update'), 'status'],
  queryFn: loaderOf('/updates', {}),
  refetchInterval: (query) =>
    query.state.data?.updates.some(({ status }) => status === 'downloading') === true ? downloadPollMs : false,
});
