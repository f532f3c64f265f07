import type { JobView, VisitView } from '@/bridge/api.gen';
import type { Catalogue } from '@/lib/i18n';
import { formatClockTime, parseInstant } from '@/lib/time';

/** Formats a job's time: "at 14:00" for an appointment, or "by 17:00" for a deadline. */
export function formatJobTime(t: Catalogue, job: Pick<JobView, 'start' | 'due'>, now: Date, language: string): string {
  const [start, due] = [parseInstant(job.start), parseInstant(job.due)];
  if (start !== null) return t.visits.from({ time: formatClockTime(start, now, language) });
  if (due !== null) return t.visits.until({ time: formatClockTime(due, now, language) });
  return t.visits.anyTime;
}

/** Reports whether the job's due time, or else its start, has passed without a visit. */
export function isLate(job: Pick<JobView, 'start' | 'due' | 'visit'>, now: Date): boolean {
  return job.visit === null && (parseInstant(job.due) ?? parseInstant(job.start) ?? now) < now;
}

/** Describes a visit's progress: travelling, on site or finished. Returns an empty string if there is no visit. */
export function formatVisitProgress(t: Catalogue, visit: VisitView | null, now: Date, language: string): string {
  const formatTime = (at: string | null) => {
    const instant = parseInstant(at);
    return instant === null ? '' : formatClockTime(instant, now, language);
  };
  if (visit === null) return '';
  if (visit.left !== null) return t.visits.finished({ time: formatTime(visit.left) });
  return visit.arrived !== null
    ? t.visits.onSite({ time: formatTime(visit.arrived) })
    : t.visits.onTheWay({ time: formatTime(visit.setOff) });
}
