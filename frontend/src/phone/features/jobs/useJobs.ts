import type { PhoneJob, PhoneJobs } from '@/bridge/api.gen';
import { ticketsOf, useCarriedSites } from '../../carriedSites';
import { useDataset, useSession } from '../../datasets';
import { useUnsent } from '../../outbox';
import { jobActions, withUnsentWork } from './unsentWork';

/** Returns a function that shows a job with the work that is still in the outbox. */
export function useWithUnsentWork(): (job: PhoneJob) => PhoneJob {
  const { id = '', name = '' } = useSession()?.person ?? {};
  const context = { me: { id, title: name, kind: 'person' }, supplies: useDataset('parts')?.supplies ?? [] };
  const actions = useUnsent(...jobActions);
  return (job) => withUnsentWork(job, actions, context);
}

/** Returns a function that finds a job among the person's own and those of the carried sites, as it was downloaded. */
function useFindJob(): (id: string) => PhoneJob | undefined {
  const own = useDataset('jobs')?.jobs ?? [];
  const sites = useCarriedSites();
  return (id) => own.find((job) => job.id === id) ?? sites.map((site) => ticketsOf(site).get(id)).find(Boolean);
}

/** Returns the person's jobs, including those that they have taken since the last sync. */
export function useJobs(): PhoneJob[] {
  const find = useFindJob();
  const taken = useUnsent('take').flatMap(({ record }) => find(record) ?? []);
  return [...new Set([...(useDataset('jobs')?.jobs ?? []), ...taken])].map(useWithUnsentWork());
}

/** Returns any job on this phone. */
export function useJob(id: string): PhoneJob | undefined {
  const [job, withUnsent] = [useFindJob()(id), useWithUnsentWork()];
  return job && withUnsent(job);
}

/** Returns the definitions of the fields that the jobs of a kind ask for. */
export function useFormFields(kind: string): PhoneJobs['formFields'][string] {
  const sources = [...useCarriedSites(), useDataset('jobs')];
  return Object.fromEntries(sources.flatMap((source) => Object.entries(source?.formFields[kind] ?? {})));
}
