import type { ChangeEvent } from './api.gen';
import { type News, ownStream, sharedStream, type Tabs, tabsOfBrowser } from './stream';
import { onWindowEvent } from './window';

/** Tells what changed. `connected` says whether news still arrives. */
export interface ChangeFeed {
  subscribe(listener: (change: ChangeEvent) => void): () => void;
  onConnection(listener: (connected: boolean) => void): () => void;
}

/** Means: everything may have changed. */
const everything: ChangeEvent = { revision: '', ids: [], kinds: [], sync: false, config: false };

/** Reads an event whatever program version wrote it: a part that is missing or strange counts as "everything". */
export function readChanged(data: unknown): ChangeEvent {
  let value: unknown = data;
  if (typeof data === 'string') {
    try {
      value = JSON.parse(data);
    } catch {
      return everything;
    }
  }
  if (typeof value !== 'object' || value === null) return everything;
  const v = value as Record<string, unknown>;
  const words = (x: unknown) => (Array.isArray(x) ? x.filter((one): one is string => typeof one === 'string') : []);
  const present = words(v['present']);
  return {
    ...(present.length === 0 ? {} : { present }),
    revision: typeof v['revision'] === 'string' ? v['revision'] : '',
    ids: words(v['ids']),
    kinds: words(v['kinds']),
    sync: v['sync'] === true,
    config: v['config'] === true,
  };
}

/**
 * News by server-sent events, by one stream for all tabs where the browser can. Each time that it opens everything is fetched again: what was fetched before, at the start too, may have changed before
 * there was news of it.
 */
export function browserFeed(
  open: () => EventSource = () => new EventSource('/api/v1/events'),
  tabs: Tabs | null = tabsOfBrowser(),
): ChangeFeed {
  const listeners = new Set<(change: ChangeEvent) => void>();
  const watchers = new Set<(connected: boolean) => void>();
  let stop: (() => void) | null = null;
  const tell = (change: ChangeEvent) => {
    for (const listener of listeners) listener(change);
  };
  const connected = (up: boolean) => {
    for (const watch of watchers) watch(up);
  };
  const news: News = {
    opened: () => {
      connected(true);
      tell(everything);
    },
    lost: () => {
      connected(false);
    },
    told: (data) => {
      tell(readChanged(data));
    },
  };
  return {
    subscribe(listener) {
      listeners.add(listener);
      stop ??= tabs === null ? ownStream(open, news) : sharedStream(open, news, tabs);
      return () => {
        listeners.delete(listener);
        if (listeners.size > 0) return;
        stop?.();
        stop = null;
      };
    },
    onConnection(listener) {
      watchers.add(listener);
      return () => watchers.delete(listener);
    },
  };
}

/** News by events of the native window, which cannot be cut off from the program inside it. */
export function windowFeed(): ChangeFeed {
  return {
    subscribe: (listener) =>
      onWindowEvent('holdfast:changed', (data) => {
        listener(readChanged(data));
      }),
    onConnection: () => () => {},
  };
}
