import { useQuery } from '@tanstack/react-query';
import type { ConnectionView, Row } from '@/bridge/api.gen';
import { connectionQueries } from '@/bridge/connections';
import { queries } from '@/bridge/queries';
import { portalStatusQuery } from '@/bridge/portalStatus';
import { useMeta } from '@/state/metadata';
import { loaderOf } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import type { SiteFacts } from './steps';

/** Loads the record of this device's site. Its `data` is null if there is none. */
export function useOwnSite() {
  const code = useQuery(queries.me()).data?.site;
  return useQuery({
    ...queries.list('site', { limit: 200 }),
    select: ({ rows }): Row | null => rows.find((row) => row.site === code) ?? rows[0] ?? null,
  });
}

/** Loads whether a file in a folder differs from the one that the site started with. */
function useIsEdited(folder: string) {
  const log = useQuery(queries.configLog());
  const published = (log.data?.commits ?? []).filter((commit) => commit.published);
  // The oldest commit is the same on every site, and the next one holds this site's starter configuration.
  const [starter, newest] = [published.at(-2)?.hash ?? '', published[0]?.hash ?? ''];
  const differs = starter !== '' && starter !== newest;
  const diff = useQuery({ ...queries.configDiff(starter, newest), enabled: differs });
  return {
    data: differs ? diff.data?.files.some(({ path }) => path.startsWith(folder)) : log.data && false,
    error: log.error ?? diff.error,
    refetch: differs ? diff.refetch : log.refetch,
  };
}

const isWorking = ({ hasSecret, paused, jobs }: ConnectionView) =>
  hasSecret && !paused && jobs.some(({ tried }) => tried) && jobs.every(({ trouble = '' }) => trouble === '');

/** Loads the facts from which the steps of the setup checklist are ticked. They are undefined until all have arrived. */
export function useSiteFacts(): { facts: SiteFacts | undefined; error: unknown; retry: () => void } {
  const site = useOwnSite();
  const calendars = useIsEdited('calendars/');
  const policies = useIsEdited('sla/');
  const teams = useQuery(queries.allRecords(['team'], { view: 'all', sort: 'title', fields: ['members'] }));
  const inNoTeam = useQuery(queries.recordList('person', { view: 'all', filter: ['team:-'], limit: 1 }));
  const portal = useQuery(portalStatusQuery);
  const imports = useQuery({ queryKey: keys.importedBefore, queryFn: loaderOf('/imports', {}) });
  const sites = useMeta()?.sites.length ?? 0;
  const people = useQuery(queries.list('person', { limit: 1 }));
  const devices = useQuery(queries.devices());
  const connections = useQuery(connectionQueries.all());
  const services = useQuery(queries.recordList('service', { view: 'all', filter: ['stage:live'], limit: 1 }));
  const health = useQuery(queries.clusterHealth());
  const all = [site, calendars, policies, teams, inNoTeam, imports, people, devices, connections, services, health];
  const mailboxes = (connections.data?.connections ?? []).filter(({ connection }) => connection.kind === 'mailbox');
  const mailbox = mailboxes.find(isWorking) ?? mailboxes[0];
  const facts: SiteFacts = {
    site: site.data?.id ?? '',
    calendarsEdited: calendars.data === true,
    people: people.data?.total ?? 0,
    hasStaffedTeam:
      (inNoTeam.data?.total ?? 0) < (people.data?.total ?? 0) ||
      (teams.data ?? []).some(({ values }) => Array.isArray(values['members']) && values['members'].length > 0),
    sites,
    policiesEdited: policies.data === true,
    // The other steps do not wait for an address that does not answer.
    portal: portal.data ?? { reachable: false },
    hasImported: (imports.data?.imports ?? []).length > 0,
    desktops: (devices.data?.devices ?? []).filter(({ person, revoked = '' }) => person && revoked === '').length,
    mailbox: mailbox && { id: mailbox.connection.id, works: isWorking(mailbox) },
    liveServices: services.data?.total ?? 0,
    backedUp: health.data?.backup !== undefined,
  };
  return {
    facts: all.every(({ data }) => data !== undefined) ? facts : undefined,
    error: all.find(({ error }) => error !== null)?.error ?? null,
    retry: () => {
      for (const { error, refetch } of all) if (error !== null) void refetch();
    },
  };
}
