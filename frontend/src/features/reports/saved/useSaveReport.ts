import { useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useRef } from 'react';
import { api } from '@/bridge/api';
import type { FieldValue, RecordView } from '@/bridge/api.gen';
import { newId } from '@/lib/ids';
import { useRecordPath } from '@/records/kinds';
import { saveEdit } from '@/state/edits';
import { asList, mutationsFor } from '@/state/mutations';
import { newPersonFrom, useAddPerson } from '@/state/newPerson';
import { isNewRecipient } from './reportRecord';

/** Creates a saved report, or updates `record`, and opens its page. Only the fields that change are written. */
export function useSaveReport(onSaved: () => void) {
  const client = useQueryClient();
  const navigate = useNavigate();
  const pathOf = useRecordPath();
  const addPerson = useAddPerson();
  // An address keeps its ID, so that saving again after a failure creates no second person.
  const idByAddress = useRef(new Map<string, string>());
  const personFor = async (recipient: string) => {
    if (!isNewRecipient(recipient)) return recipient;
    const id = idByAddress.current.get(recipient) ?? newId();
    idByAddress.current.set(recipient, id);
    await addPerson(newPersonFrom(id, recipient));
    return id;
  };
  const store = async (entered: Record<string, FieldValue>, record: RecordView | undefined) => {
    const watchers = await Promise.all(asList(entered['watchers'] ?? null).map(personFor));
    const values: typeof entered = { ...entered, watchers };
    if (record === undefined) {
      const fields = Object.fromEntries(Object.entries(values).filter(([, value]) => value !== null));
      return api.create('report', { id: newId(), fields });
    }
    const changes = record.fields.flatMap((field) => {
      const next = values[field.name];
      return next === undefined ? [] : mutationsFor(field, field, next);
    });
    return (await saveEdit(client, record.id, 'edit', changes)) ? record : undefined;
  };
  return async (values: Record<string, FieldValue>, record: RecordView | undefined) => {
    const saved = await store(values, record);
    if (saved === undefined) return;
    onSaved();
    await navigate({ to: pathOf(saved) });
  };
}
