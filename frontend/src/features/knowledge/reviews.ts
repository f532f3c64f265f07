import { dayOf } from '@/lib/days';
import { monthsFrom } from '@/lib/time';

/** The date of an article's next review, that many months from now. */
export const reviewIn = (months: number, now: Date): string => dayOf(monthsFrom(now, months));
