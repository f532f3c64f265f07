import { api } from '@/bridge/api';
import { ApiError, fitsKeepalive } from '@/bridge/http';
import { beforeWindowCloses } from '@/bridge/window';
import { newId } from '@/lib/ids';
import { readStoredJson, storedKeys, writeStored } from '@/lib/storage';
import { toastError } from './toasts';

/*
 * What is typed and not saved: here at once, and in the program's data folder soon after. There it survives the page, the program and the browser, and is encrypted where the rest is.
 */

export interface Held {
  at: number;
  /** undefined: it was dropped */
  value: unknown;
  /** counts the changes made on this page; 0: it came from the program */
  turn: number;
}

/** How long what is typed is gathered before it is sent, and how long the program is left alone after it took nothing. */
const soonMs = 300;
const againMs = 2000;

const held = new Map<string, Held>();
/** Keys of which the program does not have the last change yet. */
const unsent = new Set<string>();
const page = newId();
let turn = 0;
let timer: ReturnType<typeof setTimeout> | undefined;
let sending = Promise.resolve();
/** Keys of which a person was told that they cannot be kept. */
const told = new Set<string>();

export function heldDrafts(): ReadonlyMap<string, Held> {
  return held;
}

export function hold(key: string, value: unknown, at = Date.now()): void {
  if (value === undefined && !held.has(key)) return;
  held.set(key, { at, value, turn: ++turn });
  unsent.add(key);
  // What was saved or discarded must not come back.
  sendIn(value === undefined ? 0 : soonMs);
}

function sendIn(ms: number): void {
  if (timer !== undefined && ms > 0) return;
  clearTimeout(timer);
  timer = setTimeout(() => void sendAll(), ms);
}

/** Sends what the program does not have yet; resolves once it has taken or refused it, or does not answer. */
export function sendAll(): Promise<void> {
  clearTimeout(timer);
  timer = undefined;
  sending = sending.then(async () => {
    for (const key of unsent)
      if (!(await send(key))) {
        sendIn(againMs);
        return;
      }
  });
  return sending;
}

/** Sends one draft; false when it has to be sent again later. */
async function send(key: string): Promise<boolean> {
  const one = held.get(key);
  if (one === undefined) return true;
  try {
    await api.keepDraft(bodyOf(key, one));
    told.delete(key);
  } catch (error) {
    const status = error instanceof ApiError ? error.status : 0;
    // Whoever cannot reach the program at all sees that elsewhere.
    if (status === 0 || status === 401) return false;
    if (!told.has(key)) toastError(error);
    told.add(key);
    if (status >= 500) return false;
  }
  if (held.get(key)?.turn === one.turn) unsent.delete(key);
  else sendIn(soonMs);
  writeStored(storedPlace + key, null);
  return true;
}

const bodyOf = (key: string, one: Held) => ({
  key,
  at: new Date(one.at).toISOString(),
  value: one.value ?? null,
  page,
  turn: one.turn,
});

/** Hands over what is left when the page goes. A request that cannot outlive the page has to be waited for: the browser is asked to ask. */
export function handOverOnLeaving(): () => void {
  const leave = (event: Event) => {
    for (const key of unsent) {
      const one = held.get(key);
      if (one === undefined) continue;
      const body = bodyOf(key, one);
      if (event.type === 'beforeunload' && !fitsKeepalive(body)) event.preventDefault();
      api.keepDraft(body).catch(() => undefined);
    }
  };
  window.addEventListener('beforeunload', leave);
  window.addEventListener('pagehide', leave);
  const stop = beforeWindowCloses(sendAll);
  return () => {
    stop();
    window.removeEventListener('beforeunload', leave);
    window.removeEventListener('pagehide', leave);
  };
}

/** Gets what the program keeps. What was typed here meanwhile is newer. */
export async function fetchDrafts(signal?: AbortSignal): Promise<void> {
  const [since, busy] = [turn, new Set(unsent)];
  const { drafts } = await api.drafts(signal);
  const newerHere = (key: string) => busy.has(key) || (held.get(key)?.turn ?? 0) > since;
  const there = new Set(drafts.map((one) => one.key));
  for (const key of held.keys()) if (!there.has(key) && !newerHere(key)) held.delete(key);
  for (const { key, at, value } of drafts) if (!newerHere(key)) held.set(key, { at: Date.parse(at), value, turn: 0 });
  adoptStored();
}

/** Under which names earlier versions left drafts in the browser's storage. */
const storedPlace = 'draft:';

function isStored(value: unknown): value is { at: number; value: unknown } {
  return (
    typeof value === 'object' && value !== null && 'at' in value && typeof value.at === 'number' && 'value' in value
  );
}

/** Takes over what earlier versions left in the browser's storage. It is removed there once the program has it. */
function adoptStored(): void {
  for (const place of storedKeys(storedPlace)) {
    const key = place.slice(storedPlace.length);
    const stored = readStoredJson(place, isStored);
    if (stored !== null && stored.at > (held.get(key)?.at ?? 0)) hold(key, stored.value, stored.at);
    else if (!unsent.has(key)) writeStored(place, null);
  }
}
