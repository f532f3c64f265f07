import type { DispatchJob } from '@/bridge/api.gen';
import { plusDays, startOfDay } from '@/lib/days';
import { fromLocalInput, timeOfDay, toLocalInput } from '@/lib/time';
import { siteFormat } from '@/lib/zone';

/** A period in Unix milliseconds. Its end is not part of it. */
export interface Slot {
  start: number;
  end: number;
}

/** Who makes a visit, and when. */
export interface Plan extends Slot {
  technician: string;
}

export const minuteMs = 60_000;
export const hourMs = 60 * minuteMs;
/** Visits are moved in steps of this length. */
export const stepMs = 15 * minuteMs;

/** Returns a day at the site. It has 23 or 25 hours when daylight saving time begins or ends. */
export const daySlot = (day: string): Slot => ({
  start: startOfDay(day).getTime(),
  end: startOfDay(plusDays(day, 1)).getTime(),
});

/** Returns the instant at which each hour of a day begins. */
export const hoursOf = ({ start, end }: Slot): number[] =>
  Array.from({ length: Math.ceil((end - start) / hourMs) }, (_, hour) => start + hour * hourMs);

/** Returns the slot between two RFC 3339 times, or null without a start. It lasts an hour if the end is missing or too early. */
export function slotOf(times: { start: string | null; end: string | null }): Slot | null {
  const [start, end] = [Date.parse(times.start ?? ''), Date.parse(times.end ?? '')];
  return Number.isNaN(start) ? null : { start, end: end > start ? end : start + hourMs };
}

export const overlaps = (a: Slot, b: Slot): boolean => a.start < b.end && b.start < a.end;

export const isFinished = ({ statusPhase }: DispatchJob): boolean =>
  statusPhase === 'resolved' || statusPhase === 'closed';

/** Returns the unfinished jobs, other than the one with the id `except`, whose visits overlap a slot. */
export function overlappingJobs(jobs: readonly DispatchJob[], slot: Slot, except: string): DispatchJob[] {
  return jobs.filter((job) => {
    const other = slotOf(job);
    return job.id !== except && !isFinished(job) && other !== null && overlaps(slot, other);
  });
}

/** Returns a slot of the given length that starts at the step nearest to `at`, and of which at least a part lies in the day. */
export function snapSlot(day: Slot, at: number, length: number): Slot {
  const earliest = day.start - (Math.ceil(length / stepMs) - 1) * stepMs;
  const nearest = day.start + Math.round((at - day.start) / stepMs) * stepMs;
  const start = Math.min(Math.max(nearest, earliest), day.end - stepMs);
  return { start, end: start + length };
}

/** Returns the local date and time to propose for a new visit: 09:00 on the day, or the next step from now if that has passed. */
export function proposedStart(day: string, now: Date): string {
  const usual = `${day}T09:00`;
  const next = toLocalInput(new Date((Math.floor(now.getTime() / stepMs) + 1) * stepMs));
  return usual > next ? usual : next;
}

/** Returns when a further visit on a day can begin: at the usual time, or after the last of the technician's visits on that day. */
export function nextFreeStart(jobs: readonly DispatchJob[], day: string, now: Date): number {
  const whole = daySlot(day);
  const usual = fromLocalInput(now.getTime() < whole.end ? proposedStart(day, now) : `${day}T09:00`)?.getTime();
  return Math.max(usual ?? whole.start, ...overlappingJobs(jobs, whole, '').map((job) => slotOf(job)?.end ?? 0));
}

/** The room for a title beside its bar, as in the style sheet. */
const titleMs = 2 * hourMs;

export interface Bar {
  job: DispatchJob;
  slot: Slot;
  lane: number;
  isOverlapping: boolean;
  /** the bar is too short for its title, which follows it instead */
  hasTitleBeside: boolean;
}

/** Stacks a technician's visits in as few lanes as possible, so that none hides another. The jobs must be sorted by start. */
export function layOutVisits(jobs: readonly DispatchJob[]): Bar[] {
  const laneEnds: number[] = [];
  return jobs.flatMap((job) => {
    const slot = slotOf(job);
    if (slot === null) return [];
    const free = laneEnds.findIndex((end) => end <= slot.start);
    const lane = free < 0 ? laneEnds.length : free;
    const isOverlapping = !isFinished(job) && overlappingJobs(jobs, slot, job.id).length > 0;
    const hasTitleBeside = slot.end - slot.start < titleMs;
    // A very short visit is drawn wider than it is, so that it can be selected.
    laneEnds[lane] = Math.max(slot.end, slot.start + 2 * stepMs) + (hasTitleBeside ? titleMs : 0);
    return { job, slot, lane, isOverlapping, hasTitleBeside };
  });
}

/** Returns the CSS position of the part of a slot that lies in a day. */
export function positionIn(day: Slot, slot: Slot): { left: string; width: string } {
  const percent = (ms: number) => `${((ms / (day.end - day.start)) * 100).toFixed(3)}%`;
  const start = Math.max(slot.start, day.start);
  return { left: percent(start - day.start), width: percent(Math.min(slot.end, day.end) - start) };
}

/** Formats a slot in the site's zone, such as "09:00–10:30". One that spans several days also has the dates. */
export const formatSlot = ({ start, end }: Slot, language: string): string =>
  siteFormat(language, timeOfDay(language)).formatRange(start, end);

/** Formats a slot with its date, for places that do not show the day otherwise. */
export const formatDatedSlot = ({ start, end }: Slot, language: string): string =>
  siteFormat(language, { year: 'numeric', month: 'short', day: 'numeric', ...timeOfDay(language) }).formatRange(
    start,
    end,
  );
