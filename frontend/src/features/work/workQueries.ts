import { type QueryClient, useQueryClient } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { connectionQueries } from '@/bridge/connections';
import { continuityQueries } from '@/bridge/continuity';
import { queries } from '@/bridge/queries';
import { storedSiteFocus } from '@/state/siteFocus';

/** The most rows that a section of My work shows, apart from the user's own tickets. */
export const maxShown = 12;

/** Narrows a list to the site with a code, or to none for ''. */
export const atSite = (code: string) => (code === '' ? {} : { site: [code] });

export const myTicketsQuery = (site = storedSiteFocus()) =>
  queries.ticketPage({ view: 'mine', sort: 'due', ...atSite(site) }, 0, 50);
export const unassignedQuery = (site = storedSiteFocus()) =>
  queries.ticketPage({ view: 'unassigned', sort: 'due', ...atSite(site) }, 0, maxShown);

/** The user's open tasks, or their team's unassigned ones, by due date. */
export function openTasksQuery(view: 'mine' | 'team') {
  const filter = view === 'team' ? ['status:open', 'assignee:-'] : ['status:open'];
  return queries.recordPage(['task'], { view, filter, sort: 'due_on', fields: ['due_on', 'task_for'] }, 0, maxShown);
}

/** Loads the ticket lists of My work with the sections and banners above them, in one batch. Errors are left to the sections. */
export async function prefetchWork(client: QueryClient): Promise<void> {
  await Promise.all([
    client.prefetchQuery(myTicketsQuery()),
    client.prefetchQuery(unassignedQuery()),
    client.prefetchQuery(queries.kinds()),
    client.prefetchQuery(queries.me()),
    client.prefetchQuery(queries.meta()),
    client.prefetchQuery(queries.sync()),
    client.prefetchQuery(connectionQueries.notifications()),
    client.prefetchQuery(continuityQueries.active()),
    client.prefetchQuery(queries.handovers()),
    client.prefetchQuery(queries.slaNotifications()),
    client.prefetchQuery(openTasksQuery('mine')),
    client.prefetchQuery(openTasksQuery('team')),
    client.prefetchQuery(queries.conflictingChanges()),
  ]);
}

/** How long My work waits for a slow section before it is drawn without it. */
const waitMaxMs = 1000;

/** Reports whether My work can be drawn in one piece, so that no section arrives above a ticket that the user is about to click. */
export function useIsWorkLoaded(): boolean {
  const client = useQueryClient();
  const [isLoaded, setLoaded] = useState(() => client.getQueryData(myTicketsQuery().queryKey) !== undefined);
  useEffect(() => {
    if (isLoaded) return undefined;
    const show = () => {
      setLoaded(true);
    };
    void prefetchWork(client).then(show);
    const timer = setTimeout(show, waitMaxMs);
    return () => {
      clearTimeout(timer);
    };
  }, [client, isLoaded]);
  return isLoaded;
}
