import { QueryClientProvider } from '@tanstack/react-query';
import { act, renderHook, waitFor } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import { newQueryClient } from '@/bridge/queryClient';
import { toasts } from './toasts';
import { useAction } from './useAction';

it('runs once on a double click, shows the failure, and can then run again', async () => {
  const client = newQueryClient();
  const request = vi.fn(() => Promise.reject(new RangeError()));
  const { result } = renderHook(() => useAction(request), {
    wrapper: ({ children }) => <QueryClientProvider client={client}>{children}</QueryClientProvider>,
  });
  act(result.current.run);
  act(result.current.run);
  await waitFor(() => expect(result.current.isError).toBe(true));
  expect(request).toHaveBeenCalledTimes(1);
  expect(toasts.get().at(-1)).toMatchObject({ tone: 'bad', code: 'RangeError' });

  act(result.current.run);
  await waitFor(() => expect(request).toHaveBeenCalledTimes(2));
});
