import { startOfDay } from './days';
import { offsetAt } from './zone';

const hourMs = 3_600_000;

/**
 * The day that the stored value of a date-only field stands for, as "2026-03-10". The value is midnight in the zone of whoever
 * wrote it, and means the same day to every reader. backend/service/sla/dateonly.go defines the rule.
 */
export function storedDateToDay(stored: Date): string {
  const offset = offsetAt(stored.getTime()) / hourMs;
  const lead = offset <= -11 ? 12.75 : offset >= 14 ? 14 : 13.75;
  return new Date(stored.getTime() + lead * hourMs).toISOString().slice(0, 10);
}

/** Converts a stored date-only value to the start of that day at the site, for functions that format and compare instants. */
export const storedDateToInstant = (stored: Date): Date => startOfDay(storedDateToDay(stored));

/** Formats a day as RFC 3339 with the site's offset, for operations that take an instant. The server reads the date part. */
export function dayToStoredDate(day: string): string {
  const offset = offsetAt(startOfDay(day).getTime());
  return `${day}T00:00:00${offset < 0 ? '-' : '+'}${new Date(Math.abs(offset)).toISOString().slice(11, 16)}`;
}
