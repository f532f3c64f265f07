/** The zone of this computer, such as Europe/Berlin, in which days begin and end for whoever works here. */
export const hereZone = (): string => Intl.DateTimeFormat().resolvedOptions().timeZone;

/** Spans in seconds, largest first, with the count of seconds from which each is used. */
const units: readonly [Intl.RelativeTimeFormatUnit, number][] = [
  ['hour', 3600],
  ['minute', 60],
];

/** From a week on people ask for the day: "last year" tells old tickets and their replies neither apart nor their order. */
const datedSeconds = 604_800;

const daySeconds = 86_400;

/** By the calendar here: the day after tomorrow may be 25 hours away. */
export function daysBetween(from: Date, to: Date): number {
  const day = (at: Date) => Date.UTC(at.getFullYear(), at.getMonth(), at.getDate()) / 1000 / daySeconds;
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
    const date = at.getFullYear() === now.getFullYear() ? day : { ...day, year: 'numeric' as const };
    const hour = { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' } as const;
    return new Intl.DateTimeFormat(language, timed ? { ...date, ...hour } : date).format(at);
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

/** Date and time to the minute in the person's zone; the date alone for the first moment of a day, as which dates without a time are kept. */
export function dateOrTime(at: Date, language: string): string {
  const isDay = at.getHours() + at.getMinutes() + at.getSeconds() === 0;
  return isDay ? new Intl.DateTimeFormat(language, { dateStyle: 'medium' }).format(at) : exactTime(at, language);
}

const halfDay = 43_200_000;

/** The first moment here of the day that an instant means which was written as a midnight, maybe in another zone. */
export function dayMeant(at: Date): Date {
  const day = new Date(at.getTime() + halfDay);
  day.setHours(0, 0, 0, 0);
  return day;
}

/** A day without its time, as people of the language write it. */
export function dayText(at: Date, language: string): string {
  return new Intl.DateTimeFormat(language, { dateStyle: 'medium' }).format(at);
}

/** A day that the program names as 2026-12-31; "" for none. */
export function namedDay(day: string | undefined, language: string): string {
  const at = day === undefined || day === '' ? null : parseInstant(`${day}T00:00:00`);
  return at === null ? '' : dayText(at, language);
}

/** Date and time to the minute in the person's zone. */
export function exactTime(at: Date, language: string): string {
  return new Intl.DateTimeFormat(language, { dateStyle: 'medium', ...hours }).format(at);
}

/** Hours and minutes today, with the date before it on any other day. */
export function clockTime(at: Date, now: Date, language: string): string {
  const sameDay = at.toDateString() === now.toDateString();
  return new Intl.DateTimeFormat(language, sameDay ? hours : { dateStyle: 'medium', ...hours }).format(at);
}

/** The instant that RFC 3339 text names, or null when it is none. */
export function parseInstant(text: string | null | undefined): Date | null {
  if (text === null || text === undefined || text === '') return null;
  const at = new Date(text);
  return Number.isNaN(at.getTime()) ? null : at;
}

/** The same day so many months later; where that month is shorter, its last day. */
export function monthsFrom(at: Date, months: number): Date {
  const later = new Date(at);
  later.setMonth(at.getMonth() + months);
  if (later.getDate() !== at.getDate()) later.setDate(0);
  return later;
}

/** The value of a `datetime-local` input for an instant, in the person's zone. */
export function toLocalInput(at: Date): string {
  const pad = (n: number) => String(n).padStart(2, '0');
  const year = String(at.getFullYear()).padStart(4, '0'); // while it is typed it is the year 2, then 20
  return `${year}-${pad(at.getMonth() + 1)}-${pad(at.getDate())}T${pad(at.getHours())}:${pad(at.getMinutes())}`;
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
