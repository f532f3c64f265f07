import { type QueryClient, queryOptions } from '@tanstack/react-query';
import type { Inbox, InboxMarks } from '@/bridge/api.gen';
import { get, post } from '@/bridge/http';
import { keys } from '@/bridge/keys';

/** Settles when the last marks have been saved. Requests wait for it, so that none overtakes a mark. */
let lastSave: Promise<unknown> = Promise.resolve();

/** The open and snoozed items of the user's inbox, or those that are done. */
export const inboxQuery = (done = false) =>
  queryOptions({
    queryKey: [...keys.inbox, done],
    queryFn: ({ signal }) => lastSave.then(() => get('/inbox', { query: { done }, signal })),
    refetchInterval: 60_000, // Approvals and conflicts escalate without an edit.
    refetchOnWindowFocus: 'always', // Marks from another device cause no change event.
  });

/** What the user has not read on a record. Loading it marks nothing. */
export const unreadQuery = (id: string) =>
  queryOptions({
    queryKey: keys.unread(id),
    queryFn: ({ signal }) => get('/records/{id}/unread', { path: { id }, signal }),
  });

let otherTabs: BroadcastChannel | undefined;

/** Reloads the inbox whenever another tab has saved marks. Returns a function that stops this. */
export function followOtherTabs(client: QueryClient): () => void {
  const channel = new BroadcastChannel('holdfast-inbox');
  channel.addEventListener('message', () => void client.invalidateQueries({ queryKey: keys.inbox }));
  otherTabs = channel;
  return () => {
    otherTabs = undefined;
    channel.close();
  };
}

/** Saves marks, and shows them in the inbox at once. It rejects if they could not be saved. */
export async function markInbox(client: QueryClient, marks: InboxMarks): Promise<void> {
  const ids = (marks.records ?? []).map(({ id }) => id);
  const change =
    marks.as === 'read' || marks.as === 'unread' ? { unread: marks.as === 'unread' } : { folder: marks.as };
  void client.cancelQueries({ queryKey: keys.inbox });
  client.setQueriesData<Inbox>(
    { queryKey: keys.inbox },
    (inbox) =>
      inbox && {
        ...inbox,
        items: inbox.items.map((item) => (ids.includes(item.record.id) ? { ...item, ...change } : item)),
      },
  );
  const saved = lastSave.then(() => post('/inbox/marks', { body: marks }));
  lastSave = saved.catch(() => undefined);
  void client.invalidateQueries({ queryKey: keys.inbox });
  await saved;
  otherTabs?.postMessage(null);
  // A page that opens again must not begin with what was unread before.
  for (const id of ids) {
    if (marks.as === 'read') client.setQueryData(unreadQuery(id).queryKey, { events: [], marked: false });
    void client.invalidateQueries({ queryKey: keys.unread(id) });
  }
}
