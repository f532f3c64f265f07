import { stored } from './database';
import { hasFailed } from './outbox';
import { isSyncing, syncOnce } from './sync';

const idleIntervalMs = 60_000;
const firstRetryMs = 1000;

let datasets: readonly string[] = [];
let queued: Promise<void> | undefined;
let timer: ReturnType<typeof setTimeout> | undefined;
let retryMs = firstRetryMs;

/** Syncs unless the app is in the background, where it would only drain the battery. */
function syncIfVisible(): void {
  if (document.visibilityState === 'visible') void syncNow();
}

/** Plans the next sync. While actions are waiting, it comes sooner, at intervals that double. */
function scheduleNext(): void {
  const isWaiting = stored.get().actions.some((action) => !hasFailed(action));
  clearTimeout(timer);
  timer = setTimeout(syncIfVisible, isWaiting ? retryMs : idleIntervalMs);
  retryMs = isWaiting ? Math.min(retryMs * 2, idleIntervalMs / 2) : firstRetryMs;
}

/** Runs a task while no tab is syncing. */
export const withoutSync = async <T>(task: () => Promise<T>): Promise<T> =>
  await navigator.locks.request('holdfast-phone-sync', task);

/** Syncs after any sync that is running, and resolves when that is done. `connection` has the result. */
export function syncNow(): Promise<void> {
  queued ??= withoutSync(async () => {
    queued = undefined;
    isSyncing.set(true);
    try {
      await syncOnce(datasets);
    } finally {
      isSyncing.set(false);
      scheduleNext();
    }
  });
  return queued;
}

/** Syncs now, after every new action, when the network or the app comes back, and when the service worker posts `sync`. */
export function startSyncing(names: readonly string[]): void {
  datasets = names;
  const restart = () => {
    retryMs = firstRetryMs;
    void syncNow();
  };
  let known = new Set<string>();
  stored.subscribe(() => {
    const unsent = stored.get().actions.flatMap(({ id, state }) => (state === 'unsent' ? [id] : []));
    if (unsent.some((id) => !known.has(id))) restart();
    known = new Set(unsent);
  });
  addEventListener('online', restart);
  addEventListener('offline', restart);
  document.addEventListener('visibilitychange', syncIfVisible);
  if ('serviceWorker' in navigator)
    navigator.serviceWorker.addEventListener('message', ({ data }) => {
      if (data === 'sync') restart();
    });
  restart();
}
