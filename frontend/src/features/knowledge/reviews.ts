import { dayOf } from '@/lib/days';
import { monthsFrom } from '@/lib/time';

/** Returns the review date that is the given number of months from now. */
export const reviewIn = (months: number, now: Date): string => dayOf(monthsFrom(now, months));
