import { post } from './http';
import { liveQuery } from './liveQuery';

/** Who would take part in a drill of a plan, and whether it can start. */
export const drillProposalQuery = (id: string) => liveQuery('/plans/{id}/drill', { path: { id } });

export const drillApi = {
  start: (id: string, minutes: number) => post('/plans/{id}/drill', { path: { id }, body: { minutes } }),
  end: (id: string) => post('/continuity/events/{id}/drill/end', { path: { id } }),
  leave: (id: string) => post('/continuity/events/{id}/drill/leave', { path: { id } }),
};
