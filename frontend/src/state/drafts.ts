import { useCallback, useState } from 'react';
import type { Values } from '@/bridge/types';
import { useStore } from '@/lib/store';
import { allDrafts, draftErrors, setDraft } from './draftSync';
import { useText } from './language';

/** Returns the warning for a draft that could not be saved, or undefined if nothing is wrong with it. */
export function useDraftWarning(key: string): string | undefined {
  const t = useText();
  const code = useStore(draftErrors).get(key);
  if (code === undefined) return undefined;
  return code === 'disk_full' ? t.common.draftDiskFull : t.common.draftNotSaved;
}

/** Returns the draft under a key, or undefined. Drafts survive reloads and crashes and are shared between browsers; see `draftSync.ts`. */
export function readDraft(key: string): unknown {
  return allDrafts().get(key)?.value;
}

/** Stores a draft in memory at once and saves it to the program shortly afterwards. */
export function writeDraft(key: string, value: unknown): void {
  setDraft(key, value);
}

/** Deletes a draft from memory at once and from the program shortly afterwards. */
export function dropDraft(key: string): void {
  setDraft(key, undefined);
}

/** Returns the drafts whose key starts with `prefix`, newest first. */
export function draftsOf(prefix: string): { key: string; at: number; value: unknown }[] {
  return [...allDrafts()]
    .filter(([key, { value }]) => key.startsWith(prefix) && value !== undefined)
    .map(([key, { at, value }]) => ({ key, at, value }))
    .sort((a, b) => b.at - a.at);
}

/**
 * Returns what remains to be sent of an input's `current` text once `sent` has been saved: the text that was typed behind it meanwhile, or
 * all of it if the sent text itself was edited or replaced.
 */
export function unsentText(current: string, sent: string): string {
  return current.startsWith(sent) ? current.slice(sent.length).trimStart() : current;
}

interface DraftText {
  text: string;
  set: (text: string) => void;
  /** Deletes the draft, after it was submitted or discarded. */
  drop: () => void;
  /** Removes the text that was submitted, and keeps what was typed while it was being saved. */
  dropSent: (sent: string) => void;
  /** Whether the text was restored from an earlier visit. */
  restored: boolean;
}

/** Text that is kept as a draft. The key names the record and the field. */
export function useDraftText(key: string, initial: string): DraftText {
  const [state, set, drop, restored] = useDraft<string>(key, initial, (v): v is string => typeof v === 'string');
  const dropSent = (sent: string) => {
    const current = readDraft(key);
    const rest = typeof current === 'string' ? unsentText(current, sent) : '';
    if (rest === '') drop();
    else set(rest);
  };
  return { text: state, set, drop, dropSent, restored };
}

/**
 * A form value that is kept as a draft. Setting it back to `initial`, or calling `drop`, deletes the draft. `restored` says whether the
 * value came from an earlier draft. A draft that `accept` rejects is ignored.
 */
export function useDraft<T>(
  key: string,
  initial: T,
  accept: (value: unknown) => value is T,
): [value: T, set: (value: T) => void, drop: () => void, restored: boolean] {
  const [state, setState] = useState(() => load(key, initial, accept));
  if (state.key !== key) setState(load(key, initial, accept));
  const empty = JSON.stringify(initial);
  const set = useCallback(
    (value: T) => {
      setState((before) => (before.key === key ? { ...before, value } : before));
      if (JSON.stringify(value) === empty) dropDraft(key);
      else writeDraft(key, value);
    },
    [key, empty],
  );
  const drop = useCallback(() => {
    dropDraft(key);
    setState({ key, value: JSON.parse(empty) as T, restored: false });
  }, [key, empty]);
  return [state.value, set, drop, state.restored];
}

/** Returns the saved draft if `accept` recognises it, or else the initial value. */
function load<T>(
  key: string,
  initial: T,
  accept: (value: unknown) => value is T,
): { key: string; value: T; restored: boolean } {
  const saved = readDraft(key);
  return accept(saved) ? { key, value: saved, restored: true } : { key, value: initial, restored: false };
}

/** Reports whether a stored draft is an object that can hold a form's values by field name. They are not checked. */
export function isValues(value: unknown): value is Values {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
