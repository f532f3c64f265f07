import { QueryClientProvider } from '@tanstack/react-query';
import { act, renderHook, waitFor } from '@testing-library/react';
import { expect, it } from 'vitest';
import { newQueryClient } from '@/bridge/queryClient';
import { sharedQuery } from './sharedQuery';

it('gives all callers one observer, which follows invalidations and a cleared cache', async () => {
  let version = 0;
  const useVersion = sharedQuery({ queryKey: ['version'], queryFn: () => Promise.resolve(++version) });
  const client = newQueryClient();
  const mount = () =>
    renderHook(() => [useVersion(), useVersion()], {
      wrapper: ({ children }) => <QueryClientProvider client={client}>{children}</QueryClientProvider>,
    });
  const first = mount();
  await waitFor(() => void expect(first.result.current).toEqual([1, 1]));
  expect(client.getQueryCache().getAll()[0]?.getObserversCount()).toBe(1);
  await act(() => client.invalidateQueries());
  await waitFor(() => void expect(first.result.current).toEqual([2, 2]));

  first.unmount();
  client.clear();
  const second = mount();
  expect(second.result.current).toEqual([undefined, undefined]);
  await waitFor(() => void expect(second.result.current).toEqual([3, 3]));
});
