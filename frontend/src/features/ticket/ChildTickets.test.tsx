import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, vi } from 'vitest';
import { api } from '@/bridge/api';
import { makeTicket, mockApi, renderWithProviders } from '@test/world';
import { ChildTickets } from './ChildTickets';

it('keeps text that is typed while the reply to the child tickets is being sent', async () => {
  const ticket = makeTicket({}, []);
  const child = { id: 'c1', kind: 'incident', title: 'No mail', status: 'new', statusPhase: 'open' };
  mockApi({ [`GET /tickets/${ticket.id}/parts`]: { parts: [child] } });
  let finish: (() => void) | undefined;
  vi.spyOn(api, 'replyToChildTickets').mockImplementation(async (_, body) => {
    if (body.dry !== true)
      await new Promise<void>((resolve) => {
        finish = resolve;
      });
    return { changed: 1, same: 0, refused: 0, reasons: [], edits: [], fields: [] };
  });
  await renderWithProviders(<ChildTickets ticket={ticket} />);
  await userEvent.click(await screen.findByRole('button', { name: /…$/ }));
  const box = await screen.findByRole('textbox');
  await userEvent.type(box, 'One');
  await userEvent.click(screen.getByRole('button', { name: /^Send/ }));
  await userEvent.type(box, ' Two');
  finish?.();
  await waitFor(() => {
    expect(screen.getByRole('textbox')).toHaveValue('Two');
  });
});
