import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, vi } from 'vitest';
import type { SendWithTransition } from '@/state/edits';
import { makeTicket, meta, mockApi, renderWithProviders } from '@test/world';
import { SendAndSetStatus } from './SendAndSetStatus';

it('suggests the reply as the resolution', async () => {
  mockApi({ 'GET /meta': meta });
  const save = vi.fn<SendWithTransition>().mockResolvedValue(makeTicket());
  const required = [{ name: 'resolution_text', label: 'Resolution', type: 'markdown' as const, required: true }];
  await renderWithProviders(
    <SendAndSetStatus
      ticket={makeTicket({ next: [{ to: 'resolved', label: 'Resolve', allowed: true, required }] })}
      label="Send and set status"
      send={save}
      reply="I replaced the cable."
      disabled={false}
    />,
  );
  await userEvent.click(screen.getByRole('button', { name: 'Send and set status' }));
  await userEvent.click(await screen.findByRole('menuitem', { name: 'Resolve' }));
  expect(await screen.findByRole('textbox', { name: /Resolution/ })).toHaveValue('I replaced the cable.');
  await userEvent.click(screen.getByRole('button', { name: 'Resolve' }));
  await waitFor(() => {
    expect(save.mock.lastCall?.[0]).toMatchObject([
      { to: 'resolved', with: { resolution_text: 'I replaced the cable.' } },
    ]);
  });
});
