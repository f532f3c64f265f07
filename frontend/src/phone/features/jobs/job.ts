import type { FieldValue, FieldView, PhoneJob, PhoneVisit, RecordSummary } from '@/bridge/api.gen';
import { dayOf } from '@/lib/days';

export interface JobProps {
  job: PhoneJob;
}

/** A job or a visit. */
export interface EditableRecord {
  id: string;
  fields: FieldView[];
}

/** Names a record by its number and title. */
export const subjectOf = ({
  number,
  provisional,
  title,
}: Pick<RecordSummary, 'number' | 'provisional' | 'title'>): string => `${number ?? provisional ?? ''} ${title}`.trim();

/** Returns a field's value with the edits behind it, which an action sends back as what its author saw. */
export function seenIn({ fields }: EditableRecord, name: string): { value: FieldValue; seen: string[] } {
  const field = fields.find((candidate) => candidate.name === name);
  return { value: field?.value ?? null, seen: field?.seen ?? [] };
}

export const isIncomplete = ({ incomplete = [], openQuestions = [] }: PhoneJob): boolean =>
  incomplete.length + openQuestions.length > 0;

/** Returns the user's newest visit. */
export const currentVisit = (job: PhoneJob): PhoneVisit | undefined =>
  job.visits.find(({ id }) => id === job.visit?.id);

/** Returns the list in which a job appears on a day. The phone decides this, because its data may be several days old. */
export function listOf(
  job: Pick<PhoneJob, 'start' | 'end' | 'due' | 'visit' | 'statusPhase'>,
  today: string,
): 'today' | 'others' | 'finished' {
  const isByToday = (at: string | null) => at !== null && dayOf(new Date(at)) <= today;
  const isFromToday = (at: string | null) => at !== null && dayOf(new Date(at)) >= today;
  if (job.visit?.left === null) return 'today';
  if (job.statusPhase === 'paused') return isByToday(job.start) && isFromToday(job.end) ? 'today' : 'others';
  if (job.statusPhase !== 'open') return 'finished';
  if (job.start !== null) return isByToday(job.start) ? 'today' : 'others';
  return isByToday(job.due) || isFromToday(job.visit?.left ?? null) ? 'today' : 'others';
}
