import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { RouterContextProvider, createMemoryHistory, createRootRoute, createRouter } from '@tanstack/react-router';
import { fireEvent, render, screen, waitFor } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import { api } from '@/bridge/api';
import type { ScheduleRow } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { toasts } from '@/state/toasts';
import { useReschedule } from './useReschedule';

const hour = 3_600_000;
const rows = [{ changes: [{ id: 'c', status: 'new', statusPhase: 'open' }] }] as unknown as ScheduleRow[];

function Bars() {
  const { handlers } = useReschedule(rows, 24 * hour, hour);
  return (
    <div {...handlers}>
      <button type="button" data-change="c">
        Upgrade
      </button>
    </div>
  );
}

it('does not report a refused move as saved', async () => {
  vi.spyOn(api, 'record').mockResolvedValue({
    title: 'Upgrade',
    fields: [
      { name: 'start', rule: 'register', value: '2026-03-10T08:00:00Z', seen: [] },
      { name: 'end', rule: 'register', value: '2026-03-10T09:00:00Z', seen: [] },
    ],
  } as never);
  const edit = vi.spyOn(api, 'edit').mockRejectedValue(new Error('refused'));
  const conflicts = vi.spyOn(api, 'scheduleConflicts').mockResolvedValue({ clashes: [] } as never);
  const client = new QueryClient({ defaultOptions: { queries: { staleTime: Infinity } } });
  client.setQueryData(keys.kinds, []);
  const router = createRouter({ routeTree: createRootRoute(), history: createMemoryHistory() });
  render(
    <RouterContextProvider router={router}>
      <QueryClientProvider client={client}>
        <Bars />
      </QueryClientProvider>
    </RouterContextProvider>,
  );
  fireEvent.keyDown(screen.getByRole('button', { name: 'Upgrade' }), { key: 'ArrowRight', shiftKey: true });
  await waitFor(() => {
    expect(conflicts).toHaveBeenCalled();
  });
  expect(edit).toHaveBeenCalledOnce();
  expect(toasts.get().map(({ tone }) => tone)).toEqual(['bad']);
});
