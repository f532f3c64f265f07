import { act, screen, waitFor } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { keys } from '@/bridge/keys';
import { toast, toasts } from '@/state/toasts';
import { mockApi, renderWithProviders, makeTicket } from '@test/world';
import { Toasts } from './Toasts';

afterEach(() => {
  vi.unstubAllGlobals();
  toasts.set([]);
});

it("replaces a new ticket's provisional number with the committed one", async () => {
  let number = '';
  mockApi({ 'GET /tickets/r1': () => makeTicket({ number, provisional: 'INC-LYO-~7F3A' }) });
  const { client } = await renderWithProviders(<Toasts navigate={() => {}} />);
  const say = (shownNumber: string) => `${shownNumber} was created.`;
  act(() => {
    toast({ tone: 'good', message: say('INC-LYO-~7F3A'), ticket: { id: 'r1', format: say } });
  });
  expect(await screen.findByText('INC-LYO-~7F3A was created.')).toBeVisible();
  number = 'INC-LYO-00042';
  await client.invalidateQueries({ queryKey: keys.record('r1') });
  await waitFor(() => {
    expect(screen.getByRole('status')).toHaveTextContent('INC-LYO-00042 was created.');
  });
  expect(screen.queryByText(/7F3A/)).toBeNull();
});
