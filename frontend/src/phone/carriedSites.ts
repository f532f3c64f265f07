import type { PhoneJob, PhoneSite } from '@/bridge/api.gen';
import { useStore } from '@/lib/store';
import { sitePrefix, stored, write } from './database';
import { datasetOf } from './datasets';

type Stored = ReturnType<typeof stored.get>;

/** Returns the codes of the sites that the phone should hold. */
export function chosenSites(state: Stored): string[] {
  const { home = '', sites = [] } = datasetOf(state, 'sites') ?? {};
  return (state.session?.sites ?? [home]).filter((code) => sites.some((site) => site.code === code));
}

/** Adds a site to the choice or removes it. The next sync downloads or deletes its data. */
export const chooseSite = (code: string, isCarried: boolean): Promise<void> =>
  write(async (transaction) => {
    const session = await transaction.objectStore('session').get('current');
    if (session === undefined) return;
    const others = chosenSites({ ...stored.get(), session }).filter((other) => other !== code);
    await transaction
      .objectStore('session')
      .put({ ...session, sites: isCarried ? [...others, code] : others }, 'current');
  });

/** Returns the downloaded sites. */
export const useCarriedSites = (): PhoneSite[] =>
  useStore(stored)
    .datasets.filter(({ name }) => name.startsWith(sitePrefix))
    .map(({ data }) => data as PhoneSite);

const expanded = new WeakMap<PhoneSite, ReadonlyMap<string, PhoneJob>>();

/** Returns a site's tickets by id, each with its statuses. */
export function ticketsOf(site: PhoneSite): ReadonlyMap<string, PhoneJob> {
  const tickets =
    expanded.get(site) ??
    new Map(site.tickets.map(({ job, workflow }) => [job.id, { ...job, statuses: site.workflows[workflow] ?? [] }]));
  expanded.set(site, tickets);
  return tickets;
}
