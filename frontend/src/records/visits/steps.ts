import type { VisitView } from '@/bridge/api.gen';

/** The fields of a visit that a touch fills with the time that it is. */
export type VisitStep = 'set_off_at' | 'arrived_at' | 'left_at';

/** What comes next for a technician; after the end, another visit. */
export function nextStep(visit: VisitView | null): VisitStep {
  if (visit === null || visit.left !== null) return 'set_off_at';
  return visit.arrived === null ? 'arrived_at' : 'left_at';
}

export const isUnderWay = (visit: VisitView | null): boolean => visit !== null && visit.left === null;

/** "1 h 5 min"; nothing for no time. */
export function minutesText(minutes: number): string {
  if (minutes === 0) return '';
  const [hours, rest] = [Math.floor(minutes / 60), minutes % 60];
  return [hours > 0 ? `${String(hours)} h` : '', rest > 0 ? `${String(rest)} min` : ''].filter(Boolean).join(' ');
}
