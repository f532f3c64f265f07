import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { type StreamHandlers, openSharedStream, type Tabs } from './stream';

class Source extends EventTarget {
  onmessage: ((event: MessageEvent) => void) | null = null;
  onopen: (() => void) | null = null;
  onerror: (() => void) | null = null;
  readyState = 1;
  close(): void {
    this.readyState = 2;
  }
}

/** A browser: its tabs, and the streams that they opened. */
function browser({ grantsAfterAbort = false } = {}) {
  const sources: Source[] = [];
  const channels = new Set<{ onmessage: ((event: MessageEvent) => void) | null }>();
  let held: Promise<unknown> = Promise.resolve();
  const tabs = {
    locks: {
      request: (_name: string, { signal }: { signal: AbortSignal }, lead: () => Promise<void>) => {
        const mine = held.then(() => {
          if (signal.aborted && !grantsAfterAbort) throw new DOMException('left', 'AbortError');
          return lead();
        });
        held = mine.catch(() => undefined);
        return mine;
      },
    },
    channel: () => {
      const channel = {
        onmessage: null as ((event: MessageEvent) => void) | null,
        postMessage: (data: unknown) => {
          for (const other of channels) if (other !== channel) other.onmessage?.(new MessageEvent('message', { data }));
        },
        close: () => {
          channels.delete(channel);
        },
      };
      channels.add(channel);
      return channel;
    },
  } as unknown as Tabs;
  const openTab = () => {
    const heard: string[] = [];
    const news: StreamHandlers = {
      opened: () => {
        heard.push('opened');
      },
      disconnected: () => {
        heard.push('lost');
      },
      received: (data) => {
        heard.push(String(data));
      },
    };
    const close = openSharedStream(
      () => {
        const source = new Source();
        sources.push(source);
        return source as unknown as EventSource;
      },
      news,
      tabs,
    );
    return { heard, close };
  };
  return { sources, openTab };
}

const settled = () => vi.advanceTimersByTimeAsync(1);

describe('a stream for all tabs', () => {
  beforeEach(() => {
    vi.useFakeTimers();
  });
  afterEach(() => {
    vi.useRealTimers();
  });

  it('is opened once, and delivers each event to every tab once', async () => {
    const { sources, openTab } = browser();
    const first = openTab();
    await settled();
    sources[0]?.onopen?.();
    const others = Array.from({ length: 7 }, openTab);
    await settled();
    sources[0]?.onmessage?.(new MessageEvent('message', { data: 'change' }));
    expect(sources).toHaveLength(1);
    for (const tab of [first, ...others]) expect(tab.heard).toEqual(['opened', 'change']);
  });

  it('is taken over when its tab closes, and all tabs refetch', async () => {
    const { sources, openTab } = browser();
    const [first, second, third] = [openTab(), openTab(), openTab()];
    await settled();
    sources[0]?.onopen?.();
    first.close();
    await settled();
    expect(sources.map((source) => source.readyState)).toEqual([2, 1]);
    sources[1]?.onopen?.();
    sources[1]?.onmessage?.(new MessageEvent('message', { data: 'later' }));
    expect([first.heard, second.heard, third.heard]).toEqual([
      ['opened'],
      ['opened', 'opened', 'later'],
      ['opened', 'opened', 'later'],
    ]);
  });

  it('releases a lock that is granted after its tab has unsubscribed', async () => {
    const { sources, openTab } = browser({ grantsAfterAbort: true });
    openTab().close();
    const second = openTab();
    await settled();
    sources[0]?.onopen?.();
    expect(second.heard).toEqual(['opened']);
  });

  it('passes to another tab when the server rejects it', async () => {
    const { sources, openTab } = browser();
    const [first, second] = [openTab(), openTab()];
    await settled();
    sources[0]?.close();
    sources[0]?.onerror?.();
    await settled();
    sources[1]?.onopen?.();
    expect([first.heard, second.heard]).toEqual([
      ['lost', 'opened'],
      ['lost', 'opened'],
    ]);
  });
});
