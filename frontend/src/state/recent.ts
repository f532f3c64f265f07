import { api } from '@/bridge/api';
import { readStoredJson, writeStored } from '@/lib/storage';
import { createStore } from '@/lib/store';
import { hasKeys } from '@/lib/hasKeys';

export interface OpenedRecord {
  id: string;
  kind: string;
  title: string;
  number: string;
}

const recentMax = 8;

/**
 * Records recently opened on this device, newest first. The program stores their ids and supplies their current titles.
 */
export const recentlyOpened = createStore<readonly OpenedRecord[]>([]);

/** Settles when the program has learned of the record that was opened last. */
let lastReport: Promise<unknown> | undefined;

/** Moves a record to the front of the recent list and reports it to the program. A failed request is ignored. */
export function rememberOpened(entry: OpenedRecord): void {
  const before = recentlyOpened.get();
  recentlyOpened.set([entry, ...before.filter((recent) => recent.id !== entry.id)].slice(0, recentMax));
  if (before[0]?.id !== entry.id) lastReport = api.markOpened(entry.id).catch(() => undefined);
}

/** Loads the recent list from the program into `recentlyOpened`, after migrating a list from the browser's storage. */
export async function fetchOpened(signal?: AbortSignal): Promise<void> {
  await migrateLegacyList();
  const report = lastReport;
  await report;
  const { records } = await api.recentlyOpened(signal);
  // The response may lack a record that was opened meanwhile.
  if (report !== lastReport) return fetchOpened(signal);
  recentlyOpened.set(records.map(({ id, kind, title, number }) => ({ id, kind, title, number: number ?? '' })));
}

/** The key under which earlier versions kept the list in the browser's storage. */
const legacyKey = 'recent';

/** Reports whether a stored value is a list of recently opened records, each with an id. */
function isOpenedList(value: unknown): value is { id: string }[] {
  return Array.isArray(value) && value.every((item: unknown) => hasKeys(item, 'id') && typeof item.id === 'string');
}

/** Sends the recently opened records from the browser's storage to the program, oldest first, then deletes that list even on failure. */
async function migrateLegacyList(): Promise<void> {
  for (const record of (readStoredJson(legacyKey, isOpenedList) ?? []).reverse())
    await api.markOpened(record.id).catch(() => undefined);
  writeStored(legacyKey, null);
}
