import { liveQuery } from './liveQuery';
import { post } from './http';

export const monitoringQueries = {
  checks: () => liveQuery('/checks', {}, () => true),
  alertsOf: (incident: string) => liveQuery('/tickets/{id}/alerts', { path: { id: incident } }),
};

/** Asks the program to create the token with which an alert source authenticates. */
export const createSourceToken = (id: string) => post('/alert-sources/{id}/token', { path: { id } });
