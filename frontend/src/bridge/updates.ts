import { queryOptions } from '@tanstack/react-query';
import type { SoftwareUpdates } from './api.gen';
import { loaderOf } from './http';
import { keys } from './keys';

const downloadPollMs = 3000;
const nodeUpgradePollMs = 15_000;

/** The software updates as this device sees them. It polls while it waits for a package or for the nodes' upgrade. */
export const updatesQuery = queryOptions<SoftwareUpdates>({
  queryKey: [...keys.listOf('software_update'), 'status'],
  queryFn: loaderOf('/updates', {}),
  refetchInterval: (query) => {
    const statuses = new Set(query.state.data?.updates.map(({ status }) => status));
    if (statuses.has('downloading')) return downloadPollMs;
    return statuses.has('waiting') ? nodeUpgradePollMs : false;
  },
});
