import { api } from '@/bridge/api';
import { ApiError, fitsKeepalive } from '@/bridge/http';
import { beforeWindowCloses } from '@/bridge/window';
import { newId } from '@/lib/ids';
import { type LocalDraft, localDrafts } from '@/lib/localDrafts';
import { readStoredJson, storedKeys, writeStored } from '@/lib/storage';
import { createStore } from '@/lib/store';
import { hasKeys } from '@/lib/hasKeys';
import { type DraftInFlight, loadSettledDrafts, noteDraftsInFlight } from './draftsInFlight';
import { describeError, toastError } from './toasts';

/*
 * Drafts are kept in memory and saved to the program's data folder shortly afterwards. There they survive a restart of
 * the page, the browser or the program, and are encrypted with the rest of the data. A draft that the program
 * cannot write stays in its memory, never in the browser's storage, which is not encrypted.
 */

/** How long typing is collected before it is sent, and how long to wait after a failure. */
const debounceMs = 300;
const retryMs = 2000;

/** Keys whose latest value the program does not have yet. */
const unsent = new Set<string>();
const pageId = newId();
let sequence = 0;
let timer: ReturnType<typeof setTimeout> | undefined;
let sending = Promise.resolve();
let recheckTimer: ReturnType<typeof setTimeout> | undefined;
/** Keys for which an error has been shown already. */
const reported = new Set<string>();

/** The error code of each draft whose latest save failed, by key. */
export const draftErrors = createStore<ReadonlyMap<string, string>>(new Map());

/** Counts how often the drafts were loaded from the program, so that a screen that lists them can render again. */
export const draftLoads = createStore(0);

/** Records why a draft is not saved, or with undefined that nothing is wrong. A deleted draft has no error. */
function setDraftError(key: string, code: string | undefined): void {
  const next = localDrafts.get(key)?.value === undefined ? undefined : code;
  if (draftErrors.get().get(key) === next) return;
  const errors = new Map(draftErrors.get());
  if (next === undefined) errors.delete(key);
  else errors.set(key, next);
  draftErrors.set(errors);
}

/** Returns the drafts in memory by key, including those that are not saved to the program yet. */
export function allDrafts(): ReadonlyMap<string, LocalDraft> {
  return localDrafts;
}

/** Stores a draft in memory and schedules saving it to the program. An undefined value deletes the draft. */
export function setDraft(key: string, value: unknown, at = Date.now()): void {
  if (value === undefined && !localDrafts.has(key)) return;
  localDrafts.set(key, { at, value, sequence: ++sequence });
  unsent.add(key);
  if (value === undefined) setDraftError(key, undefined);
  // Send a deletion at once, so that a submitted or discarded draft does not come back.
  scheduleFlush(value === undefined ? 0 : debounceMs);
}

/** Schedules sending the unsent drafts to the backend in `ms` milliseconds. An existing timer is kept, unless `ms` is 0. */
function scheduleFlush(ms: number): void {
  if (timer !== undefined && ms > 0) return;
  clearTimeout(timer);
  timer = setTimeout(() => void flushDrafts(), ms);
}

/** Sends all unsent drafts. Resolves once the program has accepted or refused them, or a retry is scheduled. */
export function flushDrafts(): Promise<void> {
  clearTimeout(timer);
  timer = undefined;
  sending = sending.then(async () => {
    for (const key of unsent) if (!(await send(key))) scheduleFlush(retryMs);
  });
  return sending;
}

/**
 * Sends one draft and deletes its copy in the browser's storage. Returns false when it must be retried: no connection, 401 or a server
 * error. Any other refusal is shown once and not retried.
 */
async function send(key: string): Promise<boolean> {
  const draft = localDrafts.get(key);
  if (draft === undefined) return true;
  try {
    await api.saveDraft(bodyOf(key, draft));
    reported.delete(key);
    setDraftError(key, undefined);
  } catch (error) {
    const status = error instanceof ApiError ? error.status : 0;
    setDraftError(key, describeError(error).code);
    // A lost connection is reported elsewhere, so it needs no toast.
    if (status === 0 || status === 401) return false;
    if (!reported.has(key)) toastError(error);
    reported.add(key);
    if (status >= 500) return false;
  }
  if (localDrafts.get(key)?.sequence === draft.sequence) unsent.delete(key);
  else scheduleFlush(debounceMs);
  writeStored(legacyPrefix + key, null);
  return true;
}

/** Returns the request body that saves a draft, or deletes it if it has no value. */
const bodyOf = (key: string, draft: LocalDraft) => ({
  key,
  at: new Date(draft.at).toISOString(),
  value: draft.value ?? null,
  page: pageId,
  turn: draft.sequence,
});

/**
 * Installs listeners that send unsent drafts when the page or window closes, and returns a function that removes them. If a draft is too
 * large for a keepalive request, or exists only on this page because saving it failed, the browser asks the user before leaving.
 */
export function flushDraftsOnExit(): () => void {
  const leave = (event: Event) => {
    // On a full disk, the program holds the draft in memory.
    if (event.type === 'beforeunload' && [...draftErrors.get().values()].some((code) => code !== 'disk_full'))
      event.preventDefault();
    const sent: DraftInFlight[] = [];
    for (const key of unsent) {
      const draft = localDrafts.get(key);
      if (draft === undefined) continue;
      const body = bodyOf(key, draft);
      if (event.type === 'beforeunload' && !fitsKeepalive(body)) event.preventDefault();
      api.saveDraft(body).catch(() => undefined);
      sent.push({ key, at: draft.at, deleted: draft.value === undefined });
    }
    noteDraftsInFlight(sent);
  };
  window.addEventListener('beforeunload', leave);
  window.addEventListener('pagehide', leave);
  const stop = beforeWindowCloses(flushDrafts);
  return () => {
    stop();
    window.removeEventListener('beforeunload', leave);
    window.removeEventListener('pagehide', leave);
  };
}

/** Replaces the drafts in memory with the saved ones, except those edited here in the meantime, and then migrates legacy drafts. */
export async function fetchDrafts(signal?: AbortSignal): Promise<void> {
  const [since, busy] = [sequence, new Set(unsent)];
  const { drafts, unsaved } = await loadSettledDrafts(signal);
  const isNewerLocally = (key: string) => busy.has(key) || (localDrafts.get(key)?.sequence ?? 0) > since;
  const savedKeys = new Set(drafts.map((draft) => draft.key));
  for (const key of localDrafts.keys()) if (!savedKeys.has(key) && !isNewerLocally(key)) localDrafts.delete(key);
  for (const { key, at, value } of drafts)
    if (!isNewerLocally(key)) localDrafts.set(key, { at: Date.parse(at), value, sequence: 0 });
  for (const key of new Set([...draftErrors.get().keys(), ...savedKeys]))
    if (!isNewerLocally(key)) setDraftError(key, unsaved?.[key]);
  scheduleRecheck();
  migrateLegacyDrafts();
  draftLoads.set((count) => count + 1);
}

/** Returns the drafts that the program held only in memory when this page loaded them, and that were not edited here since. */
function loadedUnsavedDrafts(): [string, LocalDraft][] {
  return [...localDrafts].filter(([key, draft]) => draft.sequence === 0 && draftErrors.get().has(key));
}

/** Schedules `recheckUnsaved` if there is something to check. */
function scheduleRecheck(): void {
  clearTimeout(recheckTimer);
  if (loadedUnsavedDrafts().length > 0) recheckTimer = setTimeout(() => void recheckUnsaved(), retryMs);
}

/**
 * Asks whether the program has written the drafts that were loaded unsaved. It resends only those that the program has lost in a restart,
 * because resending the others could overwrite newer text from another tab.
 */
async function recheckUnsaved(): Promise<void> {
  const stored = await api.drafts().catch(() => undefined);
  if (stored !== undefined)
    for (const [key, { at, value }] of loadedUnsavedDrafts()) {
      if (stored.drafts.some((draft) => draft.key === key && Date.parse(draft.at) >= at))
        setDraftError(key, stored.unsaved?.[key]);
      else setDraft(key, value, at);
    }
  scheduleRecheck();
}

/** The key prefix of the drafts that earlier versions kept in the browser's storage. */
const legacyPrefix = 'draft:';

/** Reports whether a value is a timestamped draft in the form that earlier versions kept in the browser's storage. */
function isLegacyDraft(value: unknown): value is { at: number; value: unknown } {
  return hasKeys(value, 'at') && typeof value.at === 'number' && 'value' in value;
}

/**
 * Moves drafts out of the browser's storage. Each is deleted there once the program has saved it. One that is
 * unreadable, or no newer than the current draft with the same key, is discarded.
 */
function migrateLegacyDrafts(): void {
  for (const storageKey of storedKeys(legacyPrefix)) {
    const key = storageKey.slice(legacyPrefix.length);
    const stored = readStoredJson(storageKey, isLegacyDraft);
    if (stored !== null && stored.at > (localDrafts.get(key)?.at ?? 0)) setDraft(key, stored.value, stored.at);
    else if (!unsent.has(key)) writeStored(storageKey, null);
  }
}
