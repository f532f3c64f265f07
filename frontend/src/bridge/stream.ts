/** Callbacks for the events of the server-sent stream. */
export interface StreamHandlers {
  opened: () => void;
  disconnected: () => void;
  received: (data: unknown) => void;
}

/** What the tabs of one browser share: a lock that elects a leader, and a broadcast channel. */
export interface Tabs {
  locks: Pick<LockManager, 'request'>;
  channel: () => BroadcastChannel;
}

/** A message between tabs. Tabs of an earlier version may still be open, so this format must not change. */
type Message =
  | { say: 'opened' }
  | { say: 'lost' }
  | { say: 'told'; data: unknown }
  | { say: 'who leads' }
  | { say: 'standing'; up: boolean };

const sharedName = 'holdfast-news';

/** How long to wait before reconnecting after the program has refused the stream. */
const retryMs = 3000;

const closedState = 2;

/**
 * Opens a server-sent event stream, forwards its events to `handlers` and returns a function that closes it. `refused` is called when the
 * browser will not reconnect by itself.
 */
function listen(open: () => EventSource, handlers: StreamHandlers, refused: () => void): () => void {
  const source = open();
  const forward = (event: MessageEvent) => {
    handlers.received(event.data);
  };
  source.onmessage = forward;
  source.addEventListener('changed', forward);
  source.onopen = handlers.opened;
  source.onerror = () => {
    handlers.disconnected();
    if (source.readyState === closedState) refused();
  };
  return () => {
    source.close();
  };
}

/** Opens an event stream for this tab alone, and reopens it after a delay if the browser gives up. Returns a function that closes it. */
export function openOwnStream(open: () => EventSource, handlers: StreamHandlers): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let stop: () => void = () => {};
  const start = () => {
    stop = listen(open, handlers, () => {
      timer = setTimeout(start, retryMs);
    });
  };
  start();
  return () => {
    clearTimeout(timer);
    stop();
  };
}

/** Returns the lock manager and broadcast channel through which tabs share one event stream, or null if the browser lacks either. */
export function browserTabs(): Tabs | null {
  if (!('locks' in navigator) || typeof BroadcastChannel === 'undefined') return null;
  return { locks: navigator.locks, channel: () => new BroadcastChannel(sharedName) };
}

/**
 * Passes the events of one stream, shared among all tabs, to `handlers`, and returns a function that unsubscribes. A browser opens only six
 * connections to a host, so the tab that holds the lock owns the stream and broadcasts its events. When that tab closes, the next one takes
 * the lock and opens a new stream, which tells every tab that it may have missed events.
 */
export function openSharedStream(open: () => EventSource, handlers: StreamHandlers, tabs: Tabs): () => void {
  const channel = tabs.channel();
  const unsubscribed = new AbortController();
  const { signal } = unsubscribed;
  let isLeader = false;
  let up: boolean | null = null;
  let stopOwn: () => void = () => {};

  const handle = (message: Message) => {
    if (message.say === 'told') handlers.received(message.data);
    else if (message.say === 'opened') {
      up = true;
      handlers.opened();
    } else if (message.say === 'lost') {
      up = false;
      handlers.disconnected();
    } else if (message.say === 'standing' && message.up !== up) handle({ say: message.up ? 'opened' : 'lost' });
    else if (message.say === 'who leads' && isLeader && up !== null)
      channel.postMessage({ say: 'standing', up } satisfies Message);
  };
  const broadcast = (message: Message) => {
    if (signal.aborted) return; // The stream's error event may arrive after the page has unsubscribed.
    handle(message);
    channel.postMessage(message);
  };
  const lead = () =>
    new Promise<void>((done) => {
      // The lock may be granted just after unsubscribing, as when StrictMode mounts twice. Keeping it would block every tab.
      if (signal.aborted) {
        done();
        return;
      }
      isLeader = true;
      const stop = listen(
        open,
        {
          opened: () => {
            broadcast({ say: 'opened' });
          },
          disconnected: () => {
            broadcast({ say: 'lost' });
          },
          received: (data) => {
            broadcast({ say: 'told', data });
          },
        },
        () => {
          resign();
        },
      );
      const resign = () => {
        isLeader = false;
        stop();
        done();
      };
      signal.addEventListener('abort', resign, { once: true });
    });
  const queue = async () => {
    while (!signal.aborted) {
      await tabs.locks.request(sharedName, { signal }, lead);
      // The stream was refused. Let another tab try, which may have a newer session.
      await new Promise((resolve) => {
        setTimeout(resolve, retryMs);
      });
    }
  };

  channel.onmessage = (event: MessageEvent<Message>) => {
    handle(event.data);
  };
  channel.postMessage({ say: 'who leads' } satisfies Message);
  queue().catch(() => {
    if (!signal.aborted) stopOwn = openOwnStream(open, handlers);
  });
  return () => {
    unsubscribed.abort();
    stopOwn();
    channel.close();
  };
}
