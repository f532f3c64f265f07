import { type DBSchema, type IDBPDatabase, type IDBPTransaction, openDB } from 'idb';
import { createStore } from '@/lib/store';

/** Something that the person did, kept until the sync nodes have committed it. Every later version of the app must read this form. */
export interface StoredAction {
  id: string;
  /** When it was done, by the node's clock. No two actions have the same time. */
  at: string;
  /** The last segment of its route. */
  name: string;
  /** The record that it edits or creates. */
  record: string;
  input: unknown;
  /** What the outbox shows: the kind of action, the record's number and title, and everything that was typed. */
  label: string;
  /** The label in every language, because the phone's may change while the action waits. */
  labels?: Record<string, string>;
  subject: string;
  text?: string;
  /** The path of the screen on which it was done. */
  screen: string;
  fileName?: string;
  /** Files that were stored as drafts, each under its own id. */
  photos?: readonly { id: string; name: string }[];
  /** Sends it before the others. It must not depend on any of them. */
  isUrgent?: boolean;
  state: 'unsent' | 'tentative' | 'committed' | 'parked' | 'refused';
  /** The datasets were downloaded after a node had accepted it, so they include its effect. */
  isInData?: boolean;
  /** Why it was parked or refused. */
  reason?: string;
  /** It was parked, and has been applied or dismissed at a desktop. */
  isSettled?: boolean;
}

/** Whose work the phone holds, as of the last contact with a node. */
export interface Session {
  person: { id: string; name: string };
  zone: string;
  language: string;
  /** The node's clock minus the phone's. */
  clockOffsetMs: number;
  /** When the datasets were last downloaded, by the phone's clock. */
  syncedAt?: string;
  /** The codes of the sites that the person has chosen to carry. Until they choose, it is their own. */
  sites?: readonly string[];
}

export interface StoredDataset {
  name: string;
  version: string;
  data: unknown;
  /** The size of a site's data as JSON. */
  bytes?: number;
}

/** Begins the name of a site's dataset, and sorts after all other names. */
export const sitePrefix = '~';

interface Schema extends DBSchema {
  session: { key: 'current'; value: Session };
  datasets: { key: string; value: StoredDataset };
  actions: { key: string; value: StoredAction };
  /** By the id of an action or a photo. Safari has lost the content of stored Blobs, so these are plain bytes. */
  files: { key: string; value: { media: string; bytes: ArrayBuffer } };
  drafts: { key: string; value: { key: string; text: string; screen: string } };
}

const storeNames = ['session', 'datasets', 'actions', 'files', 'drafts'] as const;

let opened: Promise<IDBPDatabase<Schema>> | undefined;

/** Returns the database. It is opened again after the browser has closed it, which iOS does to apps in the background. */
export function database(): Promise<IDBPDatabase<Schema>> {
  opened ??= openDB<Schema>('holdfast-phone', 1, {
    upgrade(db) {
      db.createObjectStore('session');
      db.createObjectStore('datasets', { keyPath: 'name' });
      db.createObjectStore('actions', { keyPath: 'id' });
      db.createObjectStore('files');
      db.createObjectStore('drafts', { keyPath: 'key' });
    },
    blocking: () => location.reload(), // another tab runs a newer version
    terminated: () => (opened = undefined),
  });
  return opened;
}

interface StoredState {
  session?: Session;
  /** Oldest first. */
  actions: readonly StoredAction[];
  datasets: readonly StoredDataset[];
  /** The sites' datasets have not been read yet. */
  lacksSites?: boolean;
}

/** A copy of the database for rendering. Actions and datasets change together, so that nothing is shown twice or not at all. */
export const stored = createStore<StoredState>({ actions: [], datasets: [] });

/** Whether a write has failed since the person last saved an action, usually because the phone's storage is full. */
export const writeFailed = createStore(false);

/**
 * Copies the database into `stored`. The datasets are large, so they are read again only after a sync. Those of sites are the largest,
 * and the start of the app leaves them for later.
 */
export async function loadStored({ lacksSites = false } = {}): Promise<void> {
  const transaction = (await database()).transaction(storeNames);
  const session = await transaction.objectStore('session').get('current');
  const actions = await transaction.objectStore('actions').getAll();
  const before = stored.get();
  const datasets =
    session?.syncedAt === before.session?.syncedAt && before.lacksSites !== true
      ? before.datasets
      : await transaction.objectStore('datasets').getAll(lacksSites ? IDBKeyRange.upperBound(sitePrefix) : null);
  stored.set({ session, actions: actions.sort((a, b) => Date.parse(a.at) - Date.parse(b.at)), datasets, lacksSites });
}

export type Transaction = IDBPTransaction<Schema, typeof storeNames, 'readwrite'>;

/** Runs `change` as one transaction, waits until it is on disk, and updates `stored`. If it throws, nothing was saved. */
export async function write(change: (transaction: Transaction) => Promise<unknown>): Promise<void> {
  try {
    const transaction = (await database()).transaction(storeNames, 'readwrite', { durability: 'strict' });
    await Promise.all([change(transaction).catch(() => transaction.abort()), transaction.done]);
  } catch (error) {
    opened = undefined;
    writeFailed.set(true);
    throw error;
  }
  await loadStored();
}

/** Deletes everything in the database. */
export const clearDatabase = (): Promise<void> =>
  write((transaction) => Promise.all(storeNames.map((name) => transaction.objectStore(name).clear())));
