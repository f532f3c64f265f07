import type { PhoneJob } from '@/bridge/api.gen';
import { useDataset, useSession } from '../../datasets';
import { useUnsent } from '../../outbox';
import { jobActions, withUnsentWork } from './unsentWork';

/** Returns the jobs on this phone, including the work that is still in the outbox. */
export function useJobs(): PhoneJob[] {
  const { id = '', name = '' } = useSession()?.person ?? {};
  const context = { me: { id, title: name, kind: 'person' }, supplies: useDataset('parts')?.supplies ?? [] };
  const actions = useUnsent(...jobActions);
  return (useDataset('jobs')?.jobs ?? []).map((job) => withUnsentWork(job, actions, context));
}
