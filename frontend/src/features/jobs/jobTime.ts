import type { JobView, VisitView } from '@/bridge/api.gen';
import type { Catalogue } from '@/lib/i18n';
import { clockTime, parseInstant } from '@/lib/time';

/** When a job is: "at 14:00" where somebody is expected, "by 17:00" where it only has to be done until then. */
export function whenText(t: Catalogue, job: Pick<JobView, 'start' | 'due'>, now: Date, language: string): string {
  const [start, due] = [parseInstant(job.start), parseInstant(job.due)];
  if (start !== null) return t.visits.from(clockTime(start, now, language));
  if (due !== null) return t.visits.until(clockTime(due, now, language));
  return t.visits.anyTime;
}

/** Nobody has gone there although it is time. */
export function isLate(job: Pick<JobView, 'start' | 'due' | 'visit'>, now: Date): boolean {
  return job.visit === null && (parseInstant(job.due) ?? parseInstant(job.start) ?? now) < now;
}

/** How far a visit is; nothing before it begins. */
export function standing(t: Catalogue, visit: VisitView | null, now: Date, language: string): string {
  const said = (at: string | null) => {
    const instant = parseInstant(at);
    return instant === null ? '' : clockTime(instant, now, language);
  };
  if (visit === null) return '';
  if (visit.left !== null) return t.visits.finished(said(visit.left));
  return visit.arrived !== null ? t.visits.onSite(said(visit.arrived)) : t.visits.onTheWay(said(visit.setOff));
}
