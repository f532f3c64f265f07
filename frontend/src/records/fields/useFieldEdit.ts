import { useState, useSyncExternalStore } from 'react';
import type { FieldValue, FieldView } from '@/bridge/api.gen';
import type { Mutation, Seen } from '@/bridge/types';
import { isErased } from '@/lib/erased';
import { hasKeys } from '@/lib/hasKeys';
import { createStore } from '@/lib/store';
import type { Baseline } from '@/state/mutations';
import { dropDraft, readDraft, writeDraft } from '@/state/drafts';
import type { RecordEdits } from '@/state/edits';

interface FieldDraft {
  value: FieldValue;
  before: FieldValue;
  seen: Seen;
}

/** Reports whether a stored value is an unsaved edit of one field, with the value and the edits on which it is based. */
function isFieldDraft(value: unknown): value is FieldDraft {
  return hasKeys(value, 'value', 'before', 'seen') && Array.isArray(value.seen);
}

interface Editing {
  value: FieldValue;
  display: string | undefined;
  before: Baseline;
}

function editingFromDraft(key: string): Editing | null {
  const draft = readDraft(key);
  return isFieldDraft(draft)
    ? { value: draft.value, display: undefined, before: { value: draft.before, seen: draft.seen } }
    : null;
}

/** The keys of the drafts that are being saved. They are shared, because saving can move a field to another part of its page. */
const beingSaved = createStore<ReadonlySet<string>>(new Set());
const onSavingChange = (listener: () => void) => beingSaved.subscribe(listener);

interface FieldEditOptions {
  /** starts by editing the draft if there is one, for an input that is always shown */
  resumesDraft?: boolean;
  /** returns the reason for a refused value as `error` instead of showing a toast */
  showsError?: boolean;
}

export interface FieldEdit {
  error: string | undefined;
  editing: Editing | null;
  /** opens the editor with the draft if there is one */
  begin: () => void;
  /** opens the editor with the saved value; typing then replaces any draft */
  beginFromSaved: () => void;
  change: (value: FieldValue, display?: string) => void;
  /** saves the value with any `related` mutations and closes the editor, which reopens if saving fails */
  commit: (value?: FieldValue, display?: string, related?: Mutation[]) => Promise<void>;
  /** closes the editor and keeps the typed value as a draft */
  leave: () => void;
  discard: () => void;
  hasDraft: boolean;
  draftKey: string;
}

/**
 * Manages the inline editing of one field and keeps the unsaved value as a draft. The draft also records the field's state when editing
 * began, so that saving never counts as having seen an edit that someone else made in the meantime.
 */
export function useFieldEdit(
  recordId: string,
  field: FieldView,
  edits: RecordEdits,
  { resumesDraft = false, showsError = false }: FieldEditOptions = {},
): FieldEdit {
  const key = `${recordId}/${field.name}`;
  const [editing, setEditing] = useState(() => (resumesDraft ? editingFromDraft(key) : null));
  const [error, setError] = useState<string>();
  const hasDraft = useSyncExternalStore(
    onSavingChange,
    () => !beingSaved.get().has(key) && isFieldDraft(readDraft(key)),
  );

  const open = (draft: Editing | null) => {
    setError(undefined);
    setEditing(
      draft ?? {
        value: isErased(field.value) ? '' : field.value,
        display: field.display,
        before: { value: field.value, seen: field.seen },
      },
    );
  };
  const begin = () => {
    open(editingFromDraft(key));
  };
  const beginFromSaved = () => {
    open(null);
  };
  const discard = () => {
    dropDraft(key);
    setEditing(null);
  };
  const change = (value: FieldValue, display?: string) => {
    setError(undefined);
    setEditing((current) => {
      if (current === null) return null;
      writeDraft(key, { value, before: current.before.value, seen: current.before.seen } satisfies FieldDraft);
      return { ...current, value, display };
    });
  };
  const commit = async (value?: FieldValue, display?: string, related?: Mutation[]) => {
    if (editing === null) return;
    const next = value === undefined ? editing.value : value;
    const shown = value === undefined ? editing.display : display;
    setEditing(null);
    setError(undefined);
    beingSaved.set((keys) => new Set(keys).add(key));
    const isSaved = await edits.setField(field, editing.before, next, {
      display: shown,
      ...(related && { related }),
      ...(showsError && { onInvalid: setError }),
    });
    if (isSaved) dropDraft(key);
    else {
      writeDraft(key, { value: next, before: editing.before.value, seen: editing.before.seen } satisfies FieldDraft);
      setEditing({ ...editing, value: next, display: shown });
    }
    beingSaved.set((keys) => new Set([...keys].filter((other) => other !== key)));
  };
  const leave = () => {
    setEditing(null);
  };
  return { editing, error, begin, beginFromSaved, change, commit, leave, discard, hasDraft, draftKey: key };
}
