import { asking } from './asking';
import type { Described } from './described';
import { call, to } from './http';

export const monitoringQueries = {
  checks: () => asking<Described<'CheckBoard'>>('/checks', '', {}, () => true),
  alertsOf: (incident: string) => asking<Described<'IncidentAlerts'>>('/tickets/{id}/alerts', incident),
};

export const makeSourceToken = (id: string) =>
  call<Described<'SourceToken'>>('POST', to('/alert-sources/{id}/token', { id }));
