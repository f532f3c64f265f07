import { liveQuery } from './liveQuery';
import { post } from './http';

export const monitoringQueries = {
  checks: () => liveQuery('/checks', {}, () => true),
  alertsOf: (incident: string) => liveQuery('/tickets/{id}/alerts', { path: { id: incident } }),
};

export const createSourceToken = (id: string) => post('/alert-sources/{id}/token', { path: { id } });
