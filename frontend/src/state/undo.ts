import type { QueryClient } from '@tanstack/react-query';
import { api } from '@/bridge/api';
import type { FieldView, MadeOn, RecordView, Ref } from '@/bridge/api.gen';
import type { Mutation } from '@/bridge/types';
import { inverseOf, sameValue } from './changes';
import { createStore } from '@/lib/store';

/** One edit of this person: what it changed, as the fields were and as it left them. */
export interface Done {
  record: Ref;
  changes: readonly Mutation[];
  before: readonly FieldView[];
  after: readonly FieldView[];
  /** what else the record said before a step: leaving a state empties what only that state asked for */
  beside?: readonly FieldView[];
}

/** What was done in one step, on one record or on many. */
export interface Undoable {
  action: string;
  done: readonly Done[];
  /** the edits of a change of many records, which the program takes back together */
  together?: readonly MadeOn[];
  /** it stays, such as a reply that was sent: undoing stops at it and says so */
  lasting?: boolean;
}

const keptMax = 30;

export const undoStack = createStore<readonly Undoable[]>([]);

export function pushUndo(entry: Undoable): void {
  undoStack.set((before) => [...before, entry].slice(-keptMax));
}

/** This person's edits that the program has not answered yet. */
const underWay = new Set<Promise<unknown>>();

/** Lets undoing wait for an edit, which is the newest one although it is not remembered yet. */
export function newest<T>(edit: Promise<T>): Promise<T> {
  const ended = edit.finally(() => underWay.delete(ended));
  underWay.add(ended);
  return ended;
}

/** Runs once every edit is answered: at once where none is under way. */
export function afterEdits(run: () => void): void {
  if (underWay.size === 0) run();
  else void Promise.allSettled(underWay).then(run);
}

/** Takes the newest entry off. */
export function popUndo(): Undoable | null {
  const entry = undoStack.get().at(-1) ?? null;
  if (entry !== null) undoStack.set((before) => before.slice(0, -1));
  return entry;
}

/** Remembers what cannot be taken back, so that undoing does not reach past it without a word. */
export function pushLasting(action: string, record: RecordView): void {
  const last = undoStack.get().at(-1);
  if (last?.lasting === true && last.action === action && last.done[0]?.record.id === record.id) return; // said once for both
  pushUndo({ action, lasting: true, done: [{ record: refOf(record), changes: [], before: [], after: [] }] });
}

export function refOf(record: RecordView): Ref {
  return { id: record.id, kind: record.kind, title: record.title, number: record.number ?? record.provisional };
}

/** The fields that changes touch. */
function touchedBy(changes: readonly Mutation[]): string[] {
  return [
    ...new Set(
      changes.flatMap((change) =>
        change.op === 'transition' ? ['status', ...Object.keys(change.with)] : 'field' in change ? [change.field] : [],
      ),
    ),
  ];
}

/** An edit with the record as it was before and as the program answered it. */
export function doneOn(stored: RecordView, changes: readonly Mutation[], before: readonly FieldView[]): Done {
  const names = touchedBy(changes);
  const touched = (fields: readonly FieldView[]) => fields.filter((field) => names.includes(field.name));
  const done = { record: refOf(stored), changes, before: touched(before), after: touched(stored.fields) };
  if (!changes.some((change) => change.op === 'transition')) return done;
  return { ...done, beside: before.filter((field) => !names.includes(field.name) && !sameValue(field.value, null)) };
}

/** The changes that bring back what a step emptied by itself, such as the reason of a hold that it ended. */
function refilled(beside: readonly FieldView[], now: readonly FieldView[], status: FieldView): Mutation[] {
  return beside.flatMap((was): Mutation[] => {
    const is = now.find((field) => field.name === was.name);
    const emptied = is !== undefined && sameValue(is.value, null) && is.seen.some((edit) => status.seen.includes(edit));
    return emptied ? [{ op: 'set', field: was.name, value: was.value, seen: is.seen }] : [];
  });
}

/** Whether a change gives a field one whole value, which somebody else may have replaced since. */
const replaces = (change: Mutation): boolean => ['set', 'text', 'claim', 'transition'].includes(change.op);

/** The changes that take an edit back, or the field that somebody changed since and that is therefore left alone. */
export function wayBack(
  { changes, before, after, beside = [] }: Done,
  now: readonly FieldView[],
): { changes: Mutation[] } | { since: FieldView } {
  const back: Mutation[] = [];
  for (const change of changes) {
    for (const name of touchedBy([change])) {
      const [was, left, is] = [before, after, now].map((fields) => fields.find((field) => field.name === name));
      if (was === undefined || is === undefined) continue;
      if (replaces(change) && (is.conflicts.length > 0 || left === undefined || !sameValue(left.value, is.value)))
        return { since: is };
      if (change.op !== 'transition') back.push(...[inverseOf(change, was, is)].filter((one) => one !== null));
      else if (name === 'status')
        back.push(
          { op: 'transition', to: String(was.value), from: String(is.value), with: {} },
          ...refilled(beside, now, is),
        );
      else if (!sameValue(was.value, is.value)) back.push({ op: 'set', field: name, value: was.value, seen: is.seen });
    }
  }
  return { changes: asOneStep(back) };
}

/** A state may ask for fields, which therefore come along with the step to it. */
function asOneStep(changes: readonly Mutation[]): Mutation[] {
  const step = changes.find((change) => change.op === 'transition');
  if (step === undefined) return [...changes];
  const along = changes.flatMap((change) => (change.op === 'set' && !sameValue(change.value, null) ? [change] : []));
  const rest = changes.filter((change) => change !== step && !along.some((one) => one === change));
  return [{ ...step, with: Object.fromEntries(along.map((change) => [change.field, change.value])) }, ...rest];
}

export interface TakenBack {
  /** the edits that took something back; undoing these does it again */
  done: Done[];
  /** what was left alone, because somebody changed it since */
  kept: { record: Ref; field: FieldView }[];
}

/** Takes a step back with new edits like any other, each against its record as it is now. */
export async function takeBack(
  client: QueryClient,
  entry: Undoable,
  show: (client: QueryClient, record: RecordView) => void,
): Promise<TakenBack> {
  const result: TakenBack = { done: [], kept: [] };
  for (const one of entry.done) {
    const now = await api.record(one.record.id);
    const way = wayBack(one, now.fields);
    if ('since' in way) result.kept.push({ record: refOf(now), field: way.since });
    else if (way.changes.length > 0) {
      const stored = await api.change(one.record.id, { action: 'undo', changes: way.changes });
      show(client, stored);
      result.done.push(doneOn(stored, way.changes, now.fields));
    }
  }
  return result;
}
