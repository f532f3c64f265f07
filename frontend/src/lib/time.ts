import { instantOnClock, siteFormat, wallClock } from './zone';

/** Spans in seconds, largest first, with the count of seconds from which each is used. */
const units: readonly [Intl.RelativeTimeFormatUnit, number][] = [
  ['hour', 3600],
  ['minute', 60],
];

/** From a week on people ask for the day: "last year" tells old tickets and their replies neither apart nor their order. */
const datedSeconds = 604_800;

const daySeconds = 86_400;

/** By the site's calendar: the day after tomorrow may be 25 hours away. */
export function daysBetween(from: Date, to: Date): number {
  const day = (at: Date) => Math.floor(wallClock(at).getTime() / 1000 / daySeconds);
  return day(to) - day(from);
}

/** "today", "in 2 days", and a week away or more the date: of what is due on a day, at no hour. */
export function relativeDay(at: Date, now: Date, language: string): string {
  const days = daysBetween(now, at);
  if (Math.abs(days) * daySeconds >= datedSeconds) return dayText(at, language);
  return new Intl.RelativeTimeFormat(language, { numeric: 'auto' }).format(days, 'day');
}

/** "3 min. ago", "in 2 hr."; within 45 seconds of now it is "now", and a week away or more the date, `timed` with its hour. */
export function relativeTime(at: Date, now: Date, language: string, timed = false): string {
  const seconds = (at.getTime() - now.getTime()) / 1000;
  if (Math.abs(seconds) >= datedSeconds) {
    const day = { day: 'numeric', month: 'short' } as const;
    const date =
      wallClock(at).getUTCFullYear() === wallClock(now).getUTCFullYear() ? day : { ...day, year: 'numeric' as const };
    const hour = { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' } as const;
    return siteFormat(language, timed ? { ...date, ...hour } : date).format(at);
  }
  const format = new Intl.RelativeTimeFormat(language, { numeric: 'auto', style: 'short' });
  // Browsers shorten German months to "vor 11 Monate"; only hours and minutes have short forms that people write.
  const whole = language.startsWith('de')
    ? new Intl.RelativeTimeFormat(language, { numeric: 'auto', style: 'long' })
    : format;
  if (Math.abs(seconds) < 45) return format.format(0, 'second');
  if (Math.abs(seconds) >= daySeconds) return whole.format(daysBetween(now, at), 'day');
  for (const [unit, size] of units) {
    if (Math.abs(seconds) >= size) return format.format(Math.trunc(seconds / size), unit);
  }
  return format.format(Math.sign(seconds), 'minute');
}

/** Of the day's 24 hours in every language, as the program's own sentences have them. */
const hours = { timeStyle: 'short', hourCycle: 'h23' } as const;

/** Date and time to the minute in the site's zone; the date alone at midnight, which is what a time left empty means. */
export function dateOrTime(at: Date, language: string): string {
  const isDay = Math.floor(wallClock(at).getTime() / 1000) % daySeconds === 0;
  return isDay ? siteFormat(language, { dateStyle: 'medium' }).format(at) : exactTime(at, language);
}

/** A day without its time, as people of the language write it. */
export function dayText(at: Date, language: string): string {
  return siteFormat(language, { dateStyle: 'medium' }).format(at);
}

/** A day that the program names as 2026-12-31; "" for none. */
export function namedDay(day: string | undefined, language: string): string {
  const at = day === undefined || day === '' ? null : fromLocalInput(`${day}T00:00`);
  return at === null ? '' : dayText(at, language);
}

/** Date and time to the minute in the site's zone. */
export function exactTime(at: Date, language: string): string {
  return siteFormat(language, { dateStyle: 'medium', ...hours }).format(at);
}

/** Hours and minutes today, with the date before it on any other day. */
export function clockTime(at: Date, now: Date, language: string): string {
  const sameDay = daysBetween(now, at) === 0;
  return siteFormat(language, sameDay ? hours : { dateStyle: 'medium', ...hours }).format(at);
}

/** The instant that RFC 3339 text names, or null when it is none. */
export function parseInstant(text: string | null | undefined): Date | null {
  if (text === null || text === undefined || text === '') return null;
  const at = new Date(text);
  return Number.isNaN(at.getTime()) ? null : at;
}

/** The same day so many months later; where that month is shorter, its last day. */
export function monthsFrom(at: Date, months: number): Date {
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

/** "1 h 20 min", "45 s": how long something still takes. */
export function spanText(seconds: number): string {
  if (seconds < 60) return `${String(Math.max(1, Math.round(seconds)))} s`;
  const minutes = Math.round(seconds / 60);
  if (minutes < 60) return `${String(minutes)} min`;
  return `${String(Math.floor(minutes / 60))} h ${String(minutes % 60)} min`;
}

/** "0 min", "4 h", "3 h 35 min": a span to the minute. */
export function minutesText(minutes: number): string {
  return minutes < 1 ? '0 min' : spanText(Math.floor(minutes) * 60).replace(' 0 min', '');
}
