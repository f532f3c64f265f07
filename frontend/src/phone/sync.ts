import { ApiError, setExpectedUser } from '@/bridge/http';
import { phoneApi } from '@/bridge/phone';
import { pairingApi } from '@/bridge/phonePairing';
import { createStore } from '@/lib/store';
import { chosenSites } from './carriedSites';
import { loadStored, sitePrefix, stored, type StoredDataset, write } from './database';
import { checkParked, sendOutbox } from './delivery';
import { loggedKeys } from './loggedKeys';
import { deleteAction } from './outbox';
import { syncPictures } from './pictures';
import { wipe } from './wipe';

/** The result of the last attempt to sync. `unknown` lasts until the first attempt has ended. */
export interface Connection {
  state: 'unknown' | 'online' | 'offline' | 'failed' | 'signedOut' | 'revoked';
  /** The node's explanation, if it gave one. */
  reason?: string;
}

export const connection = createStore<Connection>({ state: 'unknown' });
export const isSyncing = createStore(false);

/** A smaller difference between the clocks cannot be told from the network's delay. */
const clockToleranceMs = 20_000;

/** Asks the node whose phone this is. The node refuses a session of anybody but the person whose work the phone already holds. */
async function refreshSession(): Promise<void> {
  const before = stored.get().session;
  setExpectedUser(before?.person.id ?? '');
  const asked = Date.now();
  const { person, zone, language, now } = await phoneApi.session();
  setExpectedUser(person.id);
  const difference = Date.parse(now) - Date.now();
  const measured = Math.abs(difference) < clockToleranceMs ? 0 : difference;
  const wasSuspended = Date.now() - asked > clockToleranceMs;
  const clockOffsetMs = wasSuspended ? (before?.clockOffsetMs ?? 0) : measured;
  await write((transaction) =>
    transaction.objectStore('session').put({ ...before, person, zone, language, clockOffsetMs }, 'current'),
  );
}

/** The keys of the datasets whose content the phone chooses. */
const selections: Record<string, () => string[]> = { logged: loggedKeys, assets: () => chosenSites(stored.get()) };

/** Downloads a dataset. It returns none if it is unchanged, or if the node's release does not have it. */
async function downloadIfChanged(name: string): Promise<StoredDataset[]> {
  try {
    const isSite = name.startsWith(sitePrefix);
    const { version, data } = await phoneApi.dataset(
      isSite ? 'site' : name,
      stored.get().datasets.find((held) => held.name === name)?.version,
      isSite ? [name.slice(sitePrefix.length)] : selections[name]?.(),
    );
    if (data === undefined) return [];
    return [{ name, version, data, ...(isSite && { bytes: new Blob([JSON.stringify(data)]).size }) }];
  } catch (error) {
    if (error instanceof ApiError && error.code === 'not_found') return [];
    throw error;
  }
}

/** Replaces the datasets and, in the same transaction, retires the actions whose effect they include. */
async function refreshDatasets(names: readonly string[]): Promise<void> {
  const changed = (await Promise.all(names.map(downloadIfChanged))).flat();
  const before = stored.get();
  const sites = chosenSites({ ...before, datasets: [...changed, ...before.datasets] }).map((code) => sitePrefix + code);
  changed.push(...(await Promise.all(sites.map(downloadIfChanged))).flat());
  const dropped = before.datasets.filter(({ name }) => name.startsWith(sitePrefix) && !sites.includes(name));
  await write(async (transaction) => {
    const session = await transaction.objectStore('session').get('current');
    if (session === undefined) return; // the phone was unpaired meanwhile
    await transaction.objectStore('session').put({ ...session, syncedAt: new Date().toISOString() }, 'current');
    for (const dataset of changed) await transaction.objectStore('datasets').put(dataset);
    for (const { name } of dropped) await transaction.objectStore('datasets').delete(name);
    for (const action of await transaction.objectStore('actions').getAll()) {
      if (action.state === 'committed') await deleteAction(transaction, action.id);
      if (action.state === 'tentative') await transaction.objectStore('actions').put({ ...action, isInData: true });
    }
  });
}

/** Says what a failed request means for the connection. */
function connectionAfter(error: unknown): Connection {
  if (!(error instanceof ApiError) || error.status === 0 || error.code.startsWith('http_')) return { state: 'offline' };
  if (error.code === 'phone_revoked') return { state: 'revoked', reason: error.sentence };
  return { state: error.status === 401 ? 'signedOut' : 'failed', reason: error.sentence };
}

const hasUnsent = () => stored.get().actions.some(({ state }) => state === 'unsent');

/**
 * Sends the outbox and then downloads the named datasets. Nothing is downloaded while an action's fate is unknown, because the screens
 * could then show it twice. A revoked phone is wiped.
 */
export async function syncOnce(datasets: readonly string[]): Promise<void> {
  try {
    await loadStored(); // another tab may have written
    await refreshSession();
    await sendOutbox();
    await checkParked();
    await refreshDatasets(datasets);
    connection.set({ state: 'online' });
    await syncPictures(hasUnsent);
  } catch (error) {
    const result = connectionAfter(error);
    if (result.state === 'revoked') await wipe();
    // The notice of a revocation stays until the phone is paired again.
    connection.set((before) => (before.state === 'revoked' && stored.get().session === undefined ? before : result));
    // If this fails, the cookie stays, so the next sync is refused and tries again.
    if (result.state === 'revoked') await pairingApi.reportWipe().catch(() => undefined);
  }
}
