import { dayOf, mondayOf, withDay, plusDays, plusMonths } from '@/lib/days';

/** The position of a change's bar in its row. Left and width are fractions of the visible range. */
export interface Bar<T> {
  item: T;
  left: number;
  width: number;
  lane: number;
  /** Where the title is drawn: beside a bar that is too short for it, or not at all in a crowded row. */
  title: 'within' | 'after' | 'before' | 'none';
}

/** The fraction of the visible range that a title occupies. */
const titleFraction = 0.22;
/** The fraction of the visible range that the shortest bar occupies. */
const minBarFraction = 0.012;
/** Rows with more changes than this omit titles beside the bars, which would make the row too tall. */
const maxTitledChanges = 12;

interface TimeRange {
  start: string;
  end: string;
}

/**
 * Returns a bar for each change, with its title's placement and its position as fractions of the span from `from` to `to`. The bars are
 * packed into as few lanes as possible without overlap. The changes must be sorted by start time.
 */
export function layOutBars<T extends TimeRange>(changes: readonly T[], from: Date, to: Date): Bar<T>[] {
  const length = to.getTime() - from.getTime();
  const laneEnds: number[] = [];
  return changes.map((change) => {
    const left = Math.max(0, Date.parse(change.start) - from.getTime()) / length;
    const right = Math.min(length, Date.parse(change.end) - from.getTime()) / length;
    const beside = right + titleFraction <= 1 ? 'after' : 'before';
    const title = right - left >= titleFraction ? 'within' : changes.length > maxTitledChanges ? 'none' : beside;
    const begins = title === 'before' ? left - titleFraction : left;
    let lane = laneEnds.findIndex((free) => free <= begins);
    if (lane < 0) lane = laneEnds.length;
    laneEnds[lane] = title === 'after' ? right + titleFraction : Math.max(right, left + minBarFraction);
    return { item: change, left, width: right - left, lane, title };
  });
}

export const spans = ['day', 'week', 'month', 'quarter'] as const;
export type Span = (typeof spans)[number];

const hour = 3_600_000;
const day = 24 * hour;

/** Returns the step, in milliseconds, to which a moved change snaps in the given span. */
export const snapStepMs = (span: Span): number => ({ day: hour / 4, week: hour, month: day, quarter: day })[span];

/**
 * Returns the first day of the day, week, month or quarter (`span`) that contains the day `at`, moved by `offset` such periods. A quarter
 * starts with the month of `at`. Days are given as YYYY-MM-DD.
 */
export function spanStart(span: Span, at: string, offset = 0): string {
  if (span === 'day') return plusDays(at, offset);
  if (span === 'week') return plusDays(mondayOf(at), 7 * offset);
  return plusMonths(`${at.slice(0, 8)}01`, span === 'month' ? offset : 3 * offset);
}

/** Shifts a range by `by` milliseconds, rounded to whole steps. Steps of a day keep the time of day across daylight saving changes. */
export function shiftRange({ start, end }: TimeRange, by: number, step: number): TimeRange {
  const steps = Math.round(by / step);
  const begins = new Date(start);
  const shiftMs =
    step === day ? withDay(begins, plusDays(dayOf(begins), steps)).getTime() - Date.parse(start) : steps * step;
  const shift = (at: string) => new Date(Date.parse(at) + shiftMs).toISOString().replace(/\.\d+Z$/, 'Z');
  return { start: shift(start), end: shift(end) };
}
