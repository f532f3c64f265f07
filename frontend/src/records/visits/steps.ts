import type { VisitView } from '@/bridge/api.gen';
import type { Catalogue } from '@/lib/i18n';
import { formatDurationMinutes } from '@/lib/time';

/** The timestamp fields of a visit, which a button sets to the current time. */
export type VisitStep = 'set_off_at' | 'arrived_at' | 'left_at';

/** One time entry holds at most a day. */
export const maxLoggedMinutes = 24 * 60;

/** Returns a technician's next step. After a visit has ended, that is the start of a new one. */
export function nextStep(visit: VisitView | null): VisitStep {
  if (visit === null || visit.left !== null) return 'set_off_at';
  return visit.arrived === null ? 'arrived_at' : 'left_at';
}

export const isVisitInProgress = (visit: VisitView | null): boolean => visit !== null && visit.left === null;

/** Formats minutes like "1 h 5 min". Returns an empty string for zero. */
export function formatMinutes(t: Catalogue, minutes: number): string {
  return minutes < 1 ? '' : formatDurationMinutes(t, minutes);
}
