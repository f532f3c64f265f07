import type { RecordRow } from '@/bridge/api.gen';
import { storedDateToInstant } from '@/lib/dateOnly';
import { daysBetween, parseInstant } from '@/lib/time';

/** Counts the days since an unfinished record's due date. It is 0 unless the record is overdue. */
export function daysOverdue({ values, statusPhase = '' }: RecordRow, now: Date): number {
  const value = values['due_on'];
  const due = typeof value === 'string' ? parseInstant(value) : null;
  return due === null || !['open', 'paused'].includes(statusPhase)
    ? 0
    : Math.max(0, daysBetween(storedDateToInstant(due), now));
}
