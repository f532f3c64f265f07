import { MantineProvider } from '@mantine/core';
import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, vi } from 'vitest';
import { drillApi } from '@/bridge/drills';
import { keys } from '@/bridge/keys';
import { StartDrillDialog } from './StartDrillButton';

it.each(['0', '481'])('refuses a duration of %s minutes', async (minutes) => {
  const start = vi.spyOn(drillApi, 'start').mockRejectedValue(new Error('refused'));
  const client = new QueryClient({ defaultOptions: { queries: { staleTime: Infinity } } });
  client.setQueryData(keys.meta, { sites: [], kinds: [] });
  client.setQueryData(keys.kinds, []);
  render(
    <MantineProvider>
      <QueryClientProvider client={client}>
        <StartDrillDialog plan="p" proposal={{ minutes: 30, responders: [] }} close={vi.fn()} />
      </QueryClientProvider>
    </MantineProvider>,
  );
  const user = userEvent.setup();
  const input = await screen.findByLabelText('Duration (minutes)');
  await user.clear(input);
  await user.type(input, `${minutes}{Enter}`);
  await user.tab();
  await user.click(screen.getByRole('button', { name: /Start drill/ }));
  expect(screen.getByText('Enter a duration from 1 to 480 minutes.')).toBeTruthy();
  expect(start).not.toHaveBeenCalled();
});
