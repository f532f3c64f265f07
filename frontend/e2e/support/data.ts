import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** The size of the log that `writeIncidentLog` generates. */
export const incidentLog = { incidents: 890, steps: 5998 };

const states = ['New', 'Active', 'Awaiting Vendor', 'Active', 'Active', 'Resolved', 'Closed'];

/** Writes a ServiceNow event log of invented incidents into a folder, and returns its path. */
export function writeIncidentLog(folder: string): string {
  const rows = Array.from({ length: incidentLog.steps }, (_, row) => {
    const [incident, step] = [row % incidentLog.incidents, Math.floor(row / incidentLog.incidents)];
    const day = `${String(10 + (incident % 20))}-03-2016`;
    return {
      number: `INC${String(incident).padStart(7, '0')}`,
      incident_state: states[step],
      sys_mod_count: step,
      caller_id: `Caller ${String(incident % 100)}`,
      opened_by: 'Ann',
      opened_at: `${day} 08:00`,
      sys_updated_by: 'Bob',
      sys_updated_at: `${day} ${String(10 + step)}:00`,
      contact_type: 'Phone',
      location: 'Lyon',
      category: `Category ${String(incident % 30)}`,
      subcategory: '?',
      u_symptom: `Symptom ${String(incident)}`,
      impact: '2 - Medium',
      urgency: '2 - Medium',
      priority: '3 - Moderate',
      assignment_group: `Group ${String(incident % 12)}`,
      assigned_to: '?',
      closed_code: '?',
    };
  });
  const lines = [Object.keys(rows[0] ?? {}), ...rows.map((row) => Object.values(row))];
  const path = join(folder, 'incident_event_log.csv');
  writeFileSync(path, lines.map((cells) => `${cells.join(',')}\n`).join(''));
  return path;
}
