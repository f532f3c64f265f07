import { dayOf, mondayOf, onDay, plusDays, plusMonths } from '@/lib/days';

/** Where a change stands in the track of its row: how far from the left and how wide, as shares of the span that is shown, and in which lane. */
export interface Placed<T> {
  one: T;
  left: number;
  width: number;
  lane: number;
  /** where its title stands: one that is too short for it has it beside, and in a crowded row nowhere */
  title: 'within' | 'after' | 'before' | 'none';
}

/** The share of the span that a title takes. */
const titleShare = 0.22;
/** The share that the shortest bar takes. */
const barShare = 0.012;
/** With more changes than this, their titles would leave room for few rows. */
const titledMost = 12;

interface Timed {
  start: string;
  end: string;
}

/** Puts changes into as few lanes as they need so that none covers another; they come in the order in which they begin. */
export function placed<T extends Timed>(changes: readonly T[], from: Date, to: Date): Placed<T>[] {
  const length = to.getTime() - from.getTime();
  const ends: number[] = [];
  return changes.map((one) => {
    const left = Math.max(0, Date.parse(one.start) - from.getTime()) / length;
    const right = Math.min(length, Date.parse(one.end) - from.getTime()) / length;
    const beside = right + titleShare <= 1 ? 'after' : 'before';
    const title = right - left >= titleShare ? 'within' : changes.length > titledMost ? 'none' : beside;
    const begins = title === 'before' ? left - titleShare : left;
    let lane = ends.findIndex((free) => free <= begins);
    if (lane < 0) lane = ends.length;
    ends[lane] = title === 'after' ? right + titleShare : Math.max(right, left + barShare);
    return { one, left, width: right - left, lane, title };
  });
}

export const spans = ['day', 'week', 'month', 'quarter'] as const;
export type Span = (typeof spans)[number];

const hour = 3_600_000;
const day = 24 * hour;

/** By how many milliseconds changes are moved while a span is shown. */
export const stepOf = (span: Span): number => ({ day: hour / 4, week: hour, month: day, quarter: day })[span];

/** The first day of the span that has a day in it, or of one some spans away. A quarter begins with any month. */
export function firstOf(span: Span, at: string, away = 0): string {
  if (span === 'day') return plusDays(at, away);
  if (span === 'week') return plusDays(mondayOf(at), 7 * away);
  return plusMonths(`${at.slice(0, 8)}01`, span === 'month' ? away : 3 * away);
}

/** A change moved by some milliseconds, to whole steps. By days it keeps its time of day, also where the clocks change between. */
export function movedBy({ start, end }: Timed, by: number, step: number): Timed {
  const steps = Math.round(by / step);
  const begins = new Date(start);
  const whole =
    step === day ? onDay(begins, plusDays(dayOf(begins), steps)).getTime() - Date.parse(start) : steps * step;
  const moved = (at: string) => new Date(Date.parse(at) + whole).toISOString().replace(/\.\d+Z$/, 'Z');
  return { start: moved(start), end: moved(end) };
}
