import type { FieldValue, FieldView, PhoneJob, PhoneVisit, Ref, SupplyView } from '@/bridge/api.gen';
import { bookedPartEdit, type PartsEdit } from '@/records/visits/parts';
import { rawText } from '@/state/mutations';
import type { Action } from '../../outbox';

/** The actions that concern a job or one of its visits. */
export const jobActions = [
  'take',
  'set',
  'transition',
  'note',
  'reply',
  'start-visit',
  'edit-parts',
  'book-part',
  'log-time',
  'delete-time-entry',
  'photo',
  'signature',
  'link-asset',
] as const;

export type JobAction = Action<(typeof jobActions)[number]>;

interface Context {
  me: Ref;
  supplies: readonly SupplyView[];
}

/** The time fields of a visit, each with its key in the visit's view. */
export const visitTimes = [
  ['set_off_at', 'setOff'],
  ['arrived_at', 'arrived'],
  ['left_at', 'left'],
] as const;

/** Requests accept any JSON, but these screens send only the values of fields. */
const sentValue = (value: unknown) => (value ?? null) as FieldValue;

/** Returns the fields with one value replaced. It keeps the edits that were seen; the node knows the phone's own. */
function withValue(fields: readonly FieldView[], name: string, value: FieldValue): FieldView[] {
  const before = fields.find((field) => field.name === name) ?? {
    name,
    label: '',
    type: 'text',
    rule: 'register',
    seen: [],
  };
  return [...fields.filter((field) => field !== before), { ...before, value, pending: true, conflicts: [] }];
}

function withVisitValue(visit: PhoneVisit, name: string, value: FieldValue): PhoneVisit {
  const edited = { ...visit, fields: withValue(visit.fields, name, value), pending: true };
  if (name === 'work_done') edited.done = rawText(value);
  for (const [field, key] of visitTimes) if (field === name) edited[key] = rawText(value) || null;
  const times = [edited.setOff, edited.arrived, edited.left].filter((at) => at !== null).map(Date.parse);
  return { ...edited, misordered: times.some((at, index) => at < (times[index - 1] ?? at)) };
}

function withParts(visit: PhoneVisit, { remove, add }: PartsEdit): PhoneVisit {
  const parts = new Set([...visit.parts.filter((part) => !remove.includes(part)), ...add]);
  return { ...visit, parts: [...parts].sort(), pending: true };
}

function visitAfter(visit: PhoneVisit, { name, input }: JobAction, { supplies }: Context): PhoneVisit {
  if (name === 'set') return withVisitValue(visit, input.field, sentValue(input.value));
  if (name === 'edit-parts') return withParts(visit, { remove: input.remove ?? [], add: input.add ?? [] });
  if (name !== 'book-part') return visit;
  const supply = supplies.find(({ id }) => id === input.supply);
  if (supply === undefined) return visit;
  const edit = bookedPartEdit(visit.parts, supply.title, input.used);
  const others = visit.fromStock.filter((id) => id !== supply.id);
  return { ...withParts(visit, edit), fromStock: edit.add.length === 0 ? others : [...others, supply.id] };
}

function withStatus(job: PhoneJob, key: string | undefined): PhoneJob {
  const status = job.statuses.find((candidate) => candidate.key === key);
  if (status === undefined) return job;
  return { ...job, status: key, statusLabel: status.label, statusPhase: status.phase, statusAfterReply: undefined };
}

const withJobValue = (job: PhoneJob, name: string, value: FieldValue): PhoneJob => ({
  ...job,
  fields: withValue(job.fields, name, value),
  incomplete: job.incomplete?.filter((missing) => missing.name !== name || value === null),
  place: name === 'location' ? rawText(value) : job.place,
});

const emptyVisit = {
  setOff: null,
  arrived: null,
  left: null,
  travel: 0,
  work: 0,
  done: '',
  parts: [],
  fromStock: [],
  fields: [],
};

/** Applies an action on the job itself, or one that creates a visit or a time entry for it. */
function jobAfter(job: PhoneJob, { name, input, record }: JobAction, { me }: Context): PhoneJob {
  const created = { id: record, technician: me, mine: true, pending: true };
  switch (name) {
    case 'take':
      return { ...job, assigned: true, assignee: me };
    case 'set':
      return withJobValue(job, input.field, sentValue(input.value));
    case 'transition':
      return Object.entries(input.with ?? {}).reduce(
        (edited, [field, value]) => withJobValue(edited, field, sentValue(value)),
        withStatus(job, input.to),
      );
    case 'reply':
      return withStatus(job, job.statusAfterReply);
    case 'start-visit': {
      const visit = withVisitValue({ ...emptyVisit, ...created }, input.step, input.time);
      const started = input.startWork === true ? withStatus(job, job.statusAfterReply) : job;
      return { ...started, visit, visits: [...job.visits, visit] };
    }
    case 'log-time':
      return { ...job, entries: [...job.entries, { ...created, ...input }] };
    default:
      return job;
  }
}

function withAction(job: PhoneJob, action: JobAction, context: Context): PhoneJob {
  const target = 'job' in action.input ? action.input.job : action.record;
  if (target === job.id) return { ...jobAfter(job, action, context), pending: true };
  if (![...job.visits, ...job.entries].some(({ id }) => id === target)) return job;
  if (action.name === 'delete-time-entry')
    return { ...job, entries: job.entries.filter(({ id }) => id !== target), pending: true };
  const visits = job.visits.map((visit) => (visit.id === target ? visitAfter(visit, action, context) : visit));
  return { ...job, visits, visit: visits.find(({ id }) => id === job.visit?.id) ?? null, pending: true };
}

/**
 * Returns a job's fields, status, visits and time entries as they will be if nobody else has edited them. This is for display only: the
 * node merges. Unsent comments, files and scans are listed by their own sections.
 */
export const withUnsentWork = (job: PhoneJob, actions: readonly JobAction[], context: Context): PhoneJob =>
  actions.reduce((edited, action) => withAction(edited, action, context), job);
