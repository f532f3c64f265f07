import { type QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { renderHook } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { keys } from '@/bridge/keys';
import { newQueryClient } from '@/bridge/queryClient';
import { expectedScreen } from '@/state/expectedScreen';
import { genericKindConfig, KindsContext } from '../kinds';
import { PrerenderedScreensContext, usePrefetchedRows } from './usePrefetchedRows';

afterEach(() => {
  vi.useRealTimers();
});

it('loads the rows at which a list and the pointer rest, apart from cached and restricted ones', async () => {
  vi.useFakeTimers();
  const client = newQueryClient();
  client.setQueryData(keys.detail('cached'), {});
  const kind = genericKindConfig('note', 'Note');
  const prefetch = vi.fn((_: QueryClient, _params: object) => Promise.resolve());
  const { rerender } = renderHook(
    (rows: Parameters<typeof usePrefetchedRows>[1]) => void usePrefetchedRows('note', rows),
    {
      initialProps: [{ id: 'passed' }] as Parameters<typeof usePrefetchedRows>[1],
      wrapper: ({ children }) => (
        <QueryClientProvider client={client}>
          <KindsContext value={[kind]}>
            <PrerenderedScreensContext value={[{ path: kind.page, show: () => null, prefetch }]}>
              {children}
            </PrerenderedScreensContext>
          </KindsContext>
        </QueryClientProvider>
      ),
    },
  );
  await vi.advanceTimersByTimeAsync(100);
  rerender([
    { id: 'a' },
    { id: 'cached' },
    { id: 'secret', restrictedTo: { id: 'hr', kind: 'team', title: 'HR' } },
    undefined,
    { id: 'b' },
  ]);
  await vi.advanceTimersByTimeAsync(200);
  expectedScreen.set({ to: '/records/note/b' });
  await vi.advanceTimersByTimeAsync(200);
  expect(prefetch).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(1000);
  expect(prefetch.mock.calls.map(([, params]) => params)).toEqual([{ id: 'a' }, { id: 'b' }]);
});
