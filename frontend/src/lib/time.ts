import { instantOnClock, siteFormat, wallClock } from './zone';
import { type Catalogue, formatLocale, type Language, textsIn } from './i18n';

/** The units of relative times and their lengths in seconds, largest first. */
const units: readonly [Intl.RelativeTimeFormatUnit, number][] = [
  ['hour', 3600],
  ['minute', 60],
];

/** From a week away, a date is shown, because "last year" would not tell old tickets and replies apart or show their order. */
const absoluteAfterSeconds = 604_800;

const daySeconds = 86_400;

/** A deadline up to this far ahead is counted down, because the time that is left matters more than the day. */
const countdownSeconds = 10 * 3600;

/** Such as 28/12/2026. The short date style would abbreviate the year in some locales. */
export const numericDate = { day: '2-digit', month: '2-digit', year: 'numeric' } as const;

const hourStyles = new Map<string, 'numeric' | '2-digit'>();

/** Returns the options for a time of day on the locale's clock: 09:05 or 9:05 AM. The hour style is cached for each locale. */
export function timeOfDay(language: string): Intl.DateTimeFormatOptions {
  const locale = formatLocale(language);
  const hour =
    hourStyles.get(locale) ??
    (new Intl.DateTimeFormat(locale, { hour: 'numeric' }).resolvedOptions().hour12 === true ? 'numeric' : '2-digit');
  hourStyles.set(locale, hour);
  return { hour, minute: '2-digit' };
}

const relativeFormats = new Map<string, Intl.RelativeTimeFormat>();

/** Returns a formatter of relative times. They are cached, because creating one for each row of a list is slow. */
function relativeFormat(language: string, style: 'long' | 'short'): Intl.RelativeTimeFormat {
  const locale = formatLocale(language);
  const key = `${locale} ${style}`;
  const format = relativeFormats.get(key) ?? new Intl.RelativeTimeFormat(locale, { numeric: 'auto', style });
  relativeFormats.set(key, format);
  return format;
}

/** Counts calendar days in the site's zone, so the day after tomorrow may be only 25 hours away. */
export function daysBetween(from: Date, to: Date): number {
  const day = (at: Date) => Math.floor(wallClock(at).getTime() / 1000 / daySeconds);
  return day(to) - day(from);
}

/** Formats a date without a time as "today" or "in 2 days", or as a date if it is a week or more away. */
export function relativeDay(at: Date, now: Date, language: string): string {
  const days = daysBetween(now, at);
  if (Math.abs(days) * daySeconds >= absoluteAfterSeconds) return formatDate(at, language);
  return relativeFormat(language, 'long').format(days, 'day');
}

/**
 * Formats a time as "3 min. ago" or "in 2 hr.", or "now" within 45 seconds. A week or more away it is a date, with the time if `timed` is
 * set.
 */
export function relativeTime(at: Date, now: Date, language: Language, timed = false): string {
  const seconds = (at.getTime() - now.getTime()) / 1000;
  if (Math.abs(seconds) >= absoluteAfterSeconds) {
    const thisYear = wallClock(at).getUTCFullYear() === wallClock(now).getUTCFullYear();
    const date = thisYear ? ({ day: 'numeric', month: 'short' } as const) : numericDate;
    return siteFormat(language, timed ? { ...date, ...timeOfDay(language) } : date).format(at);
  }
  const format = relativeFormat(language, 'short');
  if (Math.abs(seconds) < 45) return textsIn(language).durations.justNow;
  // Browsers abbreviate days ungrammatically in some languages, so only hours and minutes use the short style.
  if (Math.abs(seconds) >= daySeconds) return relativeFormat(language, 'long').format(daysBetween(now, at), 'day');
  // Rounding down to whole hours would hide up to half of the time that is left.
  if (seconds >= 3600 && seconds < countdownSeconds) return format.format(Math.trunc(seconds / 360) / 10, 'hour');
  for (const [unit, size] of units) {
    if (Math.abs(seconds) >= size) return format.format(Math.trunc(seconds / size), unit);
  }
  return format.format(Math.sign(seconds), 'minute');
}

/** Formats a deadline as "6 h overdue", "in 2 hr" or "Mon 09:30", and as a date if it is a week or more ahead. */
export function formatDeadline(t: Catalogue, at: Date, now: Date, language: Language): string {
  const seconds = (at.getTime() - now.getTime()) / 1000;
  if (seconds < 0) return t.durations.overdue({ duration: roughDuration(t, -seconds) });
  if (seconds < countdownSeconds) return relativeTime(at, now, language);
  // A weekday would be ambiguous from the seventh day on.
  const format = daysBetween(now, at) < 7 ? ({ weekday: 'short', ...timeOfDay(language) } as const) : numericDate;
  return siteFormat(language, format).format(at);
}

/** Formats a duration in its largest unit, rounded down; hours are used for the first two days. */
function roughDuration(t: Catalogue, seconds: number): string {
  if (seconds >= 2 * daySeconds) return t.durations.days({ count: Math.floor(seconds / daySeconds) });
  if (seconds >= 3600) return t.durations.short.hours({ hours: Math.floor(seconds / 3600) });
  return t.durations.short.minutes({ minutes: Math.max(1, Math.floor(seconds / 60)) });
}

/** Formats a date and time in the site's zone. Midnight means that no time was entered, so only the date is shown. */
export function formatDateOrTime(at: Date, language: string): string {
  const isDay = Math.floor(wallClock(at).getTime() / 1000) % daySeconds === 0;
  return isDay ? formatDate(at, language) : formatDateTime(at, language);
}

/** Formats the date of an instant in the site's zone. */
export function formatDate(at: Date, language: string): string {
  return siteFormat(language, numericDate).format(at);
}

/** Formats an ISO day such as 2026-12-31. Returns "" if there is none. */
export function formatIsoDay(day: string | undefined, language: string): string {
  const at = day === undefined || day === '' ? null : fromLocalInput(`${day}T00:00`);
  return at === null ? '' : formatDate(at, language);
}

/** Formats a date and time to the minute in the site's zone. */
export function formatDateTime(at: Date, language: string): string {
  return siteFormat(language, { ...numericDate, ...timeOfDay(language) }).format(at);
}

/** Formats the time of day, preceded by the date unless it is today. */
export function formatClockTime(at: Date, now: Date, language: string): string {
  const sameDay = daysBetween(now, at) === 0;
  return sameDay ? siteFormat(language, timeOfDay(language)).format(at) : formatDateTime(at, language);
}

/** Parses an RFC 3339 timestamp. Returns null if it is missing or invalid. */
export function parseInstant(text: string | null | undefined): Date | null {
  if (text === null || text === undefined || text === '') return null;
  const at = new Date(text);
  return Number.isNaN(at.getTime()) ? null : at;
}

/** Adds months to an instant, clamping to the last day of a shorter month. */
export function addMonths(at: Date, months: number): Date {
  const later = wallClock(at);
  const date = later.getUTCDate();
  later.setUTCMonth(later.getUTCMonth() + months);
  if (later.getUTCDate() !== date) later.setUTCDate(0);
  return instantOnClock(later);
}

/** The value of a `datetime-local` input for an instant, in the site's zone. */
export function toLocalInput(at: Date): string {
  return wallClock(at).toISOString().slice(0, 16);
}

/** The instant that the value of a `datetime-local` input means in the site's zone, or null when it is incomplete. */
export function fromLocalInput(text: string): Date | null {
  const wall = parseInstant(`${text}Z`);
  return wall === null ? null : instantOnClock(wall);
}

/** Formats a duration in seconds, such as "45 s" or "1 h 20 min". */
export function formatDuration(t: Catalogue, seconds: number): string {
  if (seconds < 60) return t.durations.short.seconds({ seconds: Math.max(1, Math.round(seconds)) });
  return formatDurationMinutes(t, Math.round(seconds / 60));
}

/** Formats a duration in minutes, such as "0 min", "4 h" or "3 h 35 min". */
export function formatDurationMinutes(t: Catalogue, total: number): string {
  const whole = Math.max(0, Math.floor(total));
  const [hours, minutes] = [Math.floor(whole / 60), whole % 60];
  if (hours === 0) return t.durations.short.minutes({ minutes });
  return minutes === 0 ? t.durations.short.hours({ hours }) : t.durations.short.hoursAndMinutes({ hours, minutes });
}

/** Formats a month such as 2026-10 as October 2026. */
export function formatIsoMonth(month: string, language: string): string {
  return new Date(`${month}-15T12:00`).toLocaleDateString(formatLocale(language), { month: 'long', year: 'numeric' });
}

/** How long before a due time it is highlighted. */
export const dueSoonMs = 4 * 3_600_000;
