import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { ana, makeTicket, mockApi, renderWithProviders } from '@test/world';
import { toasts } from '@/state/toasts';
import { MergedTickets } from './MergeButton';

afterEach(() => {
  vi.unstubAllGlobals();
});

it('shows why undoing a merge was refused, and no success', async () => {
  const reasons = [{ code: 'forbidden', sentence: 'The ticket is closed.', count: 1 }];
  mockApi({
    'GET /me': { person: ana, site: 'LYO', may: { 'ticket.edit': true } },
    'POST /records/changes': { changed: 0, refused: 1, same: 0, reasons, edits: [], fields: [] },
  });
  const ticket = makeTicket({ mergedInto: { id: 'r2', kind: 'incident', title: 'VPN down' } });
  await renderWithProviders(<MergedTickets ticket={ticket} />);
  await userEvent.click(await screen.findByRole('button', { name: 'Undo merge' }));
  await waitFor(() => {
    expect(toasts.get()).toMatchObject([{ tone: 'bad', message: 'The ticket is closed.' }]);
  });
});
