import { type QueryClient, useQueryClient } from '@tanstack/react-query';
import { useMemo } from 'react';
import { api } from '@/bridge/api';
import type { FieldValue, FieldView, RecordView } from '@/bridge/api.gen';
import type { Mutation } from '@/bridge/types';
import { keys } from '@/bridge/keys';
import { type Before, changesOf, seenOfAll, settleChange, withChanges } from './changes';
import { toastError } from './toasts';
import { doneOn, newest, pushLasting, pushUndo } from './undo';

interface SaveOptions {
  /** what the new value is called, for the first paint */
  display?: string | undefined;
  /** Ctrl+Z does not take it back */
  final?: boolean;
}

export interface RecordEdits {
  /** Saves one edit. Gives whether it is stored; when not, a message says why and nothing typed is lost. */
  save: (action: string, changes: Mutation[], options?: SaveOptions) => Promise<boolean>;
  setField: (field: FieldView, before: Before, value: FieldValue, options?: SaveOptions) => Promise<boolean>;
  settle: (field: FieldView, value: FieldValue, display?: string) => Promise<boolean>;
  dismiss: (edit: string) => Promise<boolean>;
}

function isRecord(value: unknown): value is RecordView {
  return typeof value === 'object' && value !== null && 'fields' in value && 'provisional' in value;
}

/** Shows a record that the program just answered everywhere it is cached, and has the rest fetched again. */
export function showRecord(client: QueryClient, record: RecordView): void {
  client.setQueriesData<unknown>({ queryKey: keys.record(record.id) }, (old: unknown) =>
    isRecord(old) ? { ...old, ...record } : old,
  );
  void client.invalidateQueries({ queryKey: keys.record(record.id) });
  for (const key of [keys.tickets, keys.lists, keys.allConflicts, keys.sync, keys.waiting])
    void client.invalidateQueries({ queryKey: key });
}

/** Stores one edit of a record, painted before it is stored and taken back when it cannot be. */
export function saveEdit(
  client: QueryClient,
  id: string,
  action: string,
  changes: Mutation[],
  options: SaveOptions = {},
): Promise<boolean> {
  return changes.length === 0 ? Promise.resolve(true) : newest(store(client, id, action, changes, options));
}

async function store(
  client: QueryClient,
  id: string,
  action: string,
  changes: Mutation[],
  options: SaveOptions,
): Promise<boolean> {
  const queryKey = keys.record(id);
  await client.cancelQueries({ queryKey });
  const before = client.getQueriesData<unknown>({ queryKey });
  client.setQueriesData<unknown>({ queryKey }, (old: unknown) =>
    isRecord(old) ? withChanges(old, changes, options.display) : old,
  );
  try {
    const stored = await api.change(id, { action, changes: changes.map((change) => withSight(change, before)) });
    showRecord(client, stored);
    if (options.final === true) pushLasting(action, stored);
    else pushUndo({ action, done: [doneOn(stored, changes, fieldsOf(before))] });
  } catch (error) {
    for (const [key, value] of before) client.setQueryData(key, value);
    void client.invalidateQueries({ queryKey }); // what was refused may be about something newer than what is shown
    toastError(error);
    return false;
  }
  return true;
}

/** Binds a step to what the page showed when it was taken. */
function withSight(change: Mutation, shown: readonly (readonly [unknown, unknown])[]): Mutation {
  const sight = shown.flatMap(([, value]) => (isRecord(value) ? [value.sight] : [])).find((one) => one !== undefined);
  return change.op === 'transition' && sight !== undefined ? { ...change, sight } : change;
}

/** The fields as they were cached before an edit. */
function fieldsOf(data: readonly (readonly [unknown, unknown])[]): FieldView[] {
  return data.flatMap(([, value]) => (isRecord(value) ? value.fields : []));
}

/** How a record is changed: one field, one edit, each stating what its author saw. */
export function useRecordEdits(id: string): RecordEdits {
  const client = useQueryClient();
  return useMemo(() => {
    const save: RecordEdits['save'] = (action, changes, options) => saveEdit(client, id, action, changes, options);
    return {
      save,
      setField: (field, before, value, options) =>
        save(field.name === 'assignee' ? 'assign' : 'edit', changesOf(field, before, value), options),
      settle: (field, value, display) =>
        save('settle', [settleChange(field, seenOfAll(field), value)], { final: true, display }),
      dismiss: (edit) => save('settle', [{ op: 'settle', edit }], { final: true }),
    };
  }, [client, id]);
}
