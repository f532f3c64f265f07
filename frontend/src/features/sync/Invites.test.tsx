import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { mockApi, renderWithProviders } from '@test/world';
import { Invites } from './Invites';

afterEach(() => {
  vi.unstubAllGlobals();
});

it.each([
  ['a desktop with an embedded node cannot invite a node, and explains why', true],
  ['a site with a standalone node can invite a node', false],
])('%s', async (_, embedded) => {
  mockApi({ 'GET /sync/invites': { invites: [] }, 'GET /sync': { embedded, peers: [] } });
  await renderWithProviders(<Invites />);
  const createButton = () => screen.getByRole('button', { name: 'Create invitation' });
  expect(createButton()).toBeEnabled();
  await userEvent.click(await screen.findByRole('radio', { name: 'Node' }));
  if (embedded) {
    expect(await screen.findByText(/run “holdfast node”/)).toBeVisible();
    expect(createButton()).toBeDisabled();
  } else {
    expect(screen.queryByText(/run “holdfast node”/)).toBeNull();
    expect(createButton()).toBeEnabled();
  }
});

it('withdraws an unused invite and shows whom each invite is for', async () => {
  const expires = '2026-12-22T10:00:00Z';
  let invites = [
    { id: 'a1', role: 'desktop', person: { id: 'p1', kind: 'person', title: 'Mei Lin' }, expires, used: null },
    { id: 'b2', role: 'desktop', expires, used: '2026-12-21T10:00:00Z' },
  ];
  mockApi({
    'GET /sync/invites': () => ({ invites }),
    'GET /sync': { embedded: false, peers: [] },
    'POST /sync/invites/a1/withdraw': () => {
      invites = invites.filter((invite) => invite.id !== 'a1');
      return {};
    },
  });
  await renderWithProviders(<Invites />);
  const row = await screen.findByRole('row', { name: /Mei Lin/ });
  expect(screen.getAllByRole('button', { name: 'Withdraw' })).toHaveLength(1);
  await userEvent.click(within(row).getByRole('button', { name: 'Withdraw' }));
  await userEvent.click(within(row).getByRole('button', { name: 'Withdraw' }));
  await waitFor(() => {
    expect(screen.queryByText('Mei Lin')).toBeNull();
  });
});
