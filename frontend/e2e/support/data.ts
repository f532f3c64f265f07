import { fileURLToPath } from 'node:url';

/** A log of real incidents and their events. The file is stored next to the repository. */
export const incidentLog = {
  path: fileURLToPath(new URL('../../../../shared/data/incident_event_log.csv', import.meta.url)),
  incidents: 890,
  steps: 5998,
};
