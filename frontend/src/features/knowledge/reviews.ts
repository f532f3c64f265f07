import { dayOf } from '@/lib/days';
import { addMonths } from '@/lib/time';

/** Returns the review date that is the given number of months from now. */
export const nextReviewDate = (months: number, now: Date): string => dayOf(addMonths(now, months));
