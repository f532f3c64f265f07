import { api } from '@/bridge/api';
import type { Drafts } from '@/bridge/api.gen';
import { readStoredJson, writeStored, writeStoredJson } from '@/lib/storage';
import { hasKeys } from '@/lib/hasKeys';

/*
 * A page sends its unsaved drafts as it unloads, and a reloaded page can ask for the drafts before those requests are handled. The first
 * page therefore leaves a note in the browser's storage. It holds keys and times but no text, because that storage is not encrypted.
 */

/** A draft whose save or deletion was requested by a page that is unloading. `at` is in milliseconds since the epoch. */
export interface DraftInFlight {
  key: string;
  at: number;
  deleted: boolean;
}

interface Note {
  sentAt: number;
  drafts: DraftInFlight[];
}

const storageKey = 'drafts-in-flight';
/** How long after the unloading a new page waits for the requests, and how often it asks. */
const waitMs = 5000;
const pollMs = 50;

/** Notes the drafts that this page has sent while unloading. It does nothing if there are none. */
export function noteDraftsInFlight(drafts: DraftInFlight[]): void {
  if (drafts.length > 0) writeStoredJson(storageKey, { sentAt: Date.now(), drafts } satisfies Note);
}

/** Loads the saved drafts, once they include what the previous page sent while unloading or `waitMs` has passed since then. */
export async function loadSettledDrafts(signal?: AbortSignal): Promise<Drafts> {
  const note = readStoredJson(storageKey, isNote);
  let stored = await api.drafts(signal);
  if (note === null) return stored;
  while (Math.abs(Date.now() - note.sentAt) < waitMs && !haveArrived(note.drafts, stored)) {
    await new Promise((resolve) => setTimeout(resolve, pollMs));
    stored = await api.drafts(signal);
  }
  writeStored(storageKey, null);
  return stored;
}

/** Reports whether the saved drafts reflect each of the sent ones, or a later edit of it. */
function haveArrived(sent: DraftInFlight[], stored: Drafts): boolean {
  return sent.every(({ key, at, deleted }) => {
    const saved = stored.drafts.find((draft) => draft.key === key);
    return saved === undefined ? deleted : Date.parse(saved.at) >= at;
  });
}

/** Reports whether a stored value has the shape of a note. */
function isNote(value: unknown): value is Note {
  return hasKeys(value, 'sentAt', 'drafts') && Array.isArray(value.drafts);
}
