import { api } from '@/bridge/api';
import { ApiError, fitsKeepalive } from '@/bridge/http';
import { beforeWindowCloses } from '@/bridge/window';
import { newId } from '@/lib/ids';
import { readStoredJson, storedKeys, writeStored } from '@/lib/storage';
import { toastError } from './toasts';

/*
 * Drafts are kept in memory and saved to the program's data folder shortly afterwards. There they survive a restart of
 * the page, the browser or the program, and are encrypted with the rest of the data.
 */

export interface LocalDraft {
  at: number;
  /** Undefined when the draft was deleted. */
  value: unknown;
  /** The sequence number of the update on this page; 0 when the draft was loaded from the program. */
  sequence: number;
}

/** How long typing is collected before it is sent, and how long to wait after a failure. */
const debounceMs = 300;
const retryMs = 2000;

const localDrafts = new Map<string, LocalDraft>();
/** Keys whose latest value the program does not have yet. */
const unsent = new Set<string>();
const pageId = newId();
let sequence = 0;
let timer: ReturnType<typeof setTimeout> | undefined;
let sending = Promise.resolve();
/** Keys for which an error has been shown already. */
const reported = new Set<string>();

/** Returns the drafts in memory by key, including those that are not saved to the program yet. */
export function allDrafts(): ReadonlyMap<string, LocalDraft> {
  return localDrafts;
}

/** Stores a draft in memory and schedules saving it to the program. An undefined value deletes the draft. */
export function setDraft(key: string, value: unknown, at = Date.now()): void {
  if (value === undefined && !localDrafts.has(key)) return;
  localDrafts.set(key, { at, value, sequence: ++sequence });
  unsent.add(key);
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
    for (const key of unsent)
      if (!(await send(key))) {
        scheduleFlush(retryMs);
        return;
      }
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
  } catch (error) {
    const status = error instanceof ApiError ? error.status : 0;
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

const bodyOf = (key: string, draft: LocalDraft) => ({
  key,
  at: new Date(draft.at).toISOString(),
  value: draft.value ?? null,
  page: pageId,
  turn: draft.sequence,
});

/**
 * Installs listeners that send unsent drafts when the page or window closes, and returns a function that removes them. If a draft is too
 * large for a keepalive request, the browser asks the user before leaving.
 */
export function flushDraftsOnExit(): () => void {
  const leave = (event: Event) => {
    for (const key of unsent) {
      const draft = localDrafts.get(key);
      if (draft === undefined) continue;
      const body = bodyOf(key, draft);
      if (event.type === 'beforeunload' && !fitsKeepalive(body)) event.preventDefault();
      api.saveDraft(body).catch(() => undefined);
    }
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
  const { drafts } = await api.drafts(signal);
  const isNewerLocally = (key: string) => busy.has(key) || (localDrafts.get(key)?.sequence ?? 0) > since;
  const savedKeys = new Set(drafts.map((draft) => draft.key));
  for (const key of localDrafts.keys()) if (!savedKeys.has(key) && !isNewerLocally(key)) localDrafts.delete(key);
  for (const { key, at, value } of drafts)
    if (!isNewerLocally(key)) localDrafts.set(key, { at: Date.parse(at), value, sequence: 0 });
  migrateLegacyDrafts();
}

/** The key prefix of the drafts that earlier versions kept in the browser's storage. */
const legacyPrefix = 'draft:';

/** Reports whether a value is a timestamped draft in the form that earlier versions kept in the browser's storage. */
function isLegacyDraft(value: unknown): value is { at: number; value: unknown } {
  return (
    typeof value === 'object' && value !== null && 'at' in value && typeof value.at === 'number' && 'value' in value
  );
}

/** Moves drafts out of the browser's storage. Each is deleted there once the program has saved it. */
function migrateLegacyDrafts(): void {
  for (const storageKey of storedKeys(legacyPrefix)) {
    const key = storageKey.slice(legacyPrefix.length);
    const stored = readStoredJson(storageKey, isLegacyDraft);
    if (stored !== null && stored.at > (localDrafts.get(key)?.at ?? 0)) setDraft(key, stored.value, stored.at);
    else if (!unsent.has(key)) writeStored(storageKey, null);
  }
}
