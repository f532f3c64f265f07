import type { PhoneEvent, PhonePlan, Ref } from '@/bridge/api.gen';
import { useNow } from '@/state/clock';
import { useDataset, useSession } from '../../datasets';
import { type Action, useUnsent } from '../../outbox';
import { progressOf, type StepProgress } from './progress';

export interface ShownEvent extends PhoneEvent {
  /** The record on which this phone saves entries. */
  id: string;
  steps: StepProgress[];
  /** The ids of the timeline entries that are still in the outbox. */
  unsent: ReadonlySet<string>;
}

/** Returns the events in progress, including the activations and entries that are still in the outbox. */
export function useEvents(): ShownEvent[] {
  const session = useSession();
  const now = useNow().getTime() + (session?.clockOffsetMs ?? 0);
  const { plans = [], contacts = [] } = useDataset('plans') ?? {};
  const downloaded = useDataset('events')?.events ?? [];
  const activations = useUnsent('plan-start').filter(
    ({ record }) => !downloaded.some(({ records }) => records.includes(record)),
  );
  const updates = useUnsent('plan-step');
  const me = { id: session?.person.id ?? '', title: session?.person.name ?? '', kind: 'person' };
  const unsent = new Set([...activations, ...updates].map(({ id }) => id));
  return [...activations.map((action) => activated(action, plans, me)), ...downloaded]
    .map((event) => updates.reduce((before, action) => updated(before, action, me), event))
    .map((event) => ({
      ...event,
      id: event.records[0] ?? '',
      steps: progressOf(event, { person: me.id, roles: contacts, now }),
      unsent,
    }));
}

/** Returns the event that an activation will create. */
function activated(
  { id, at, record, subject, input }: Action<'plan-start'>,
  plans: readonly PhonePlan[],
  by: Ref,
): PhoneEvent {
  const { briefing = '', deputyMinutes = Infinity } = plans.find((plan) => plan.id === input.plan) ?? {};
  return {
    records: [record],
    plan: input.plan,
    title: subject,
    briefing,
    real: input.occasion === 'real',
    declared: at,
    deputyMinutes,
    steps: input.steps as PhoneEvent['steps'],
    progress: [],
    timeline: [{ id, at, by, what: 'started', step: 0, answer: '', text: '' }],
    olderLines: 0,
  };
}

/** Adds an entry to an event, if it belongs there. */
function updated(event: PhoneEvent, { id, at, record, input }: Action<'plan-step'>, by: Ref): PhoneEvent {
  if (!event.records.includes(record) || event.timeline.some((line) => line.id === id)) return event;
  const { what, answer = '', text = '', undoes = [] } = input;
  const line = { id, at, by, what, answer, text, step: event.steps.findIndex(({ key }) => key === input.step) + 1 };
  const progress = event.progress.filter((earlier) => !undoes.includes(earlier.id));
  if (what !== 'noted' && what !== 'reopened') progress.push(line);
  return { ...event, progress, timeline: [...event.timeline, line] };
}
