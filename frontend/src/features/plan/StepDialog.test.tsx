import { MantineProvider } from '@mantine/core';
import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { render, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, vi } from 'vitest';
import { api } from '@/bridge/api';
import { keys } from '@/bridge/keys';
import { toasts } from '@/state/toasts';
import { StepDialog } from './StepDialog';

it('stays open if the step cannot be removed', async () => {
  vi.spyOn(api, 'record').mockResolvedValue({ id: 's', fields: [] } as never);
  vi.spyOn(api, 'edit').mockRejectedValue(new Error('refused'));
  const client = new QueryClient({ defaultOptions: { queries: { staleTime: Infinity } } });
  client.setQueryData(keys.meta, { sites: [], kinds: [] });
  client.setQueryData(keys.kinds, []);
  client.setQueryData([...keys.runbooks, 'for-plans'], { runbooks: [] });
  const close = vi.fn();
  render(
    <MantineProvider>
      <QueryClientProvider client={client}>
        <StepDialog plan="p" step="s" planSteps={[]} close={close} />
      </QueryClientProvider>
    </MantineProvider>,
  );
  await userEvent.setup().click(await screen.findByRole('button', { name: 'Remove step' }));
  await waitFor(() => {
    expect(toasts.get()).toHaveLength(1);
  });
  expect(close).not.toHaveBeenCalled();
});
