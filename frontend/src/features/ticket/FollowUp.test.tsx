import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { ana, makeField, makeTicket, mockApi, renderWithProviders } from '@test/world';
import { FollowUp } from './FollowUp';

afterEach(() => {
  vi.unstubAllGlobals();
});

const budget = { name: 'own_budget', label: 'Budget code', type: 'text', required: true };
const floor = {
  ...budget,
  name: 'own_floor',
  label: 'Floor',
  shownWhen: [{ field: 'category', values: ['hardware'] }],
};
const serial = { ...budget, name: 'own_serial', label: 'Serial' };
const wing = {
  name: 'own_wing',
  label: 'Wing',
  type: 'choice',
  required: false,
  choices: [{ key: 'east', label: 'East' }],
};
const ticket = makeTicket({ status: { key: 'closed', label: 'Closed', phase: 'closed' } }, [
  makeField('own_budget', { value: 'B-1' }),
  makeField('own_serial', { value: 'S-1', rule: 'unique' }),
  makeField('own_wing', { value: 'demolished', type: 'choice' }),
]);
const copied = { title: 'VPN drops', description: 'Every hour.', tags: ['vpn'], own_budget: 'B-1' };

async function clickFollowUp(fields: object[]) {
  const requests = mockApi({
    'GET /me': { person: ana, site: 'LYO', may: { 'ticket.create': true } },
    'GET /tickets/form': { fields, templates: [] },
    'POST /records/incident': makeTicket({ id: 'r2' }),
    'POST /records/r2/links': {},
  });
  await renderWithProviders(<FollowUp ticket={ticket} />);
  await userEvent.click(await screen.findByRole('button', { name: 'Create follow-up' }));
  return () =>
    requests.filter(({ path }) => path === '/records/incident').map(({ body }) => (body as { fields: object }).fields);
}

it('takes over the custom values that are still valid, without asking', async () => {
  const created = await clickFollowUp([budget, floor, wing]);
  await waitFor(() => expect(created()).toEqual([copied]));
});

it('asks only for the required values that it cannot take over', async () => {
  const created = await clickFollowUp([budget, floor, serial]);
  const input = await screen.findByLabelText(/Serial/);
  expect(screen.queryByLabelText(/Budget code|Floor/)).toBeNull();
  await userEvent.type(input, '{Enter}');
  expect(input).toBeInvalid();
  expect(created()).toEqual([]);
  await userEvent.type(input, 'S-2{Enter}');
  await waitFor(() => expect(created()).toEqual([{ ...copied, own_serial: 'S-2' }]));
});
