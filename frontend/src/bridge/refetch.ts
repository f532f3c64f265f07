import type { QueryClient } from '@tanstack/react-query';
import { burst } from '@/lib/batch';
import type { ChangeEvent } from './api.gen';
import { type Key, keys } from './keys';
import { isTicketKind } from './ticketKinds';

/** How long changes are gathered before anything is fetched again. */
export const gatherMs = 30;

/** Stands for all kinds of records, as after an import or a first sync. */
const everyKind = '*';

/** What must be fetched again after these changes, without repetition. */
export function keysFor(changes: readonly ChangeEvent[]): Key[] {
  const found = new Map<string, Key>();
  const add = (key: Key) => found.set(JSON.stringify(key), key);
  for (const change of changes) {
    const present = change.present ?? [];
    for (const id of present) add(keys.presence(id));
    const data = change.ids.length > 0 || change.kinds.length > 0;
    if (change.config) [keys.configAll, keys.meta, keys.me, keys.setup, keys.listOf('change')].forEach(add);
    if (change.sync || data) add(keys.syncAll);
    if (!data && !change.sync && !change.config && present.length === 0) return [[]];
    if (!data) continue;
    if (change.ids.length === 0) add(keys.records);
    for (const id of change.ids) add(keys.record(id));
    const kinds = change.kinds;
    if (kinds.length === 0 || kinds.includes(everyKind)) [keys.tickets, keys.lists, keys.meta, keys.me].forEach(add);
    if (kinds.some(isTicketKind)) add(keys.tickets);
    for (const kind of kinds) if (!isTicketKind(kind) && kind !== everyKind) add(keys.listOf(kind));
    if (kinds.length === 0 || kinds.includes(everyKind) || kinds.includes('site')) [keys.meta, keys.setup].forEach(add);
    // A role given to somebody opens what they may do.
    if (kinds.includes('person')) [keys.me, keys.kinds].forEach(add);
    if (kinds.includes('task')) add(keys.records); // the steps of whatever they belong to tell how many are open
    [keys.jobs, keys.stock, keys.searches, keys.allConflicts, keys.recent].forEach(add);
  }
  return [...found.values()];
}

/** Fetches again what has this key. A first answer that is still on its way may be from before the change, and nothing would replace it: it is asked for once more behind it. */
function refetch(client: QueryClient, queryKey: Key): void {
  const first = client
    .getQueryCache()
    .findAll({ queryKey, fetchStatus: 'fetching' })
    .filter((query) => query.state.data === undefined);
  void client.invalidateQueries({ queryKey });
  for (const query of first) {
    const again = () => client.invalidateQueries({ queryKey: query.queryKey, exact: true });
    query.promise?.then(again, () => undefined);
  }
}

/** Fetches again what the changes touch; several within `gatherMs` count as one. Gives what stops it. */
export function refetchOnChange(
  client: QueryClient,
  feed: { subscribe(listener: (c: ChangeEvent) => void): () => void },
): () => void {
  const gather = burst<ChangeEvent>(gatherMs, (changes) => {
    for (const queryKey of keysFor(changes)) refetch(client, queryKey);
  });
  const stop = feed.subscribe((change) => {
    gather.add(change);
  });
  return () => {
    stop();
    gather.close();
  };
}
