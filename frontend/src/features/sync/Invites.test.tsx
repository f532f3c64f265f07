import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { errorResponse, mockApi, renderWithProviders } from '@test/world';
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

it('says who gets the Technician role by joining', async () => {
  mockApi({
    'GET /sync/invites': { invites: [] },
    'GET /sync': { embedded: false, peers: [] },
    'GET /people': { rows: [{ id: 'p1', title: 'Mei Lin' }], total: 1 },
    'GET /records/p1': { id: 'p1', fields: [{ name: 'roles', value: [] }] },
  });
  await renderWithProviders(<Invites />);
  expect(await screen.findByText(/A new colleague gets the Technician role/)).toBeVisible();
  await userEvent.click(screen.getByRole('combobox'));
  await userEvent.click(await screen.findByRole('option', { name: 'Mei Lin' }));
  expect(await screen.findByText(/Mei Lin has no role yet and gets the Technician role/)).toBeVisible();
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
  expect(row).toHaveTextContent(/\d\d:\d\d/); // a time, because “Valid until in 1 hr” is no sentence
  expect(screen.getAllByRole('button', { name: 'Withdraw' })).toHaveLength(1);
  await userEvent.click(within(row).getByRole('button', { name: 'Withdraw' }));
  await userEvent.click(within(row).getByRole('button', { name: 'Withdraw' }));
  await waitFor(() => {
    expect(screen.queryByText('Mei Lin')).toBeNull();
  });
});

it.each([
  ['authorised_device', /is authorised to admit/, 0],
  ['recovery_key', /with the recovery key/, 1],
])('a laptop that invites by %s needs a person, and cannot invite a node', async (method, intro, keyFields) => {
  mockApi({ 'GET /sync/invites': { invites: [], method }, 'GET /sync': { embedded: false, peers: [] } });
  await renderWithProviders(<Invites />);
  expect(await screen.findByText(intro)).toBeVisible();
  expect(screen.queryAllByLabelText('Recovery key')).toHaveLength(keyFields);
  expect(screen.queryByRole('radio', { name: 'Node' })).toBeNull();
  expect(screen.getByRole('button', { name: 'Create invitation' })).toBeDisabled();
});

it('masks the recovery key, and shows only the latest refusal, in the form', async () => {
  const refusals = ['The key is malformed.', 'The key belongs to another cluster.'];
  mockApi({
    'GET /sync/invites': { invites: [], method: 'recovery_key' },
    'GET /sync': { embedded: false, peers: [] },
    'GET /people': { rows: [{ id: 'p1', title: 'Mei Lin' }], total: 1 },
    'POST /sync/invites': () => errorResponse(422, 'invalid', refusals.shift() ?? ''),
  });
  await renderWithProviders(<Invites />);
  const form = within(await screen.findByRole('form', { name: 'Admit a spare laptop' }));
  await userEvent.click(form.getByRole('combobox'));
  await userEvent.click(await screen.findByRole('option', { name: 'Mei Lin' }));
  const key = form.getByLabelText('Recovery key');
  expect(key).toHaveAttribute('type', 'password');
  await userEvent.type(key, 'HK1');
  for (const refusal of [...refusals]) {
    await userEvent.click(form.getByRole('button', { name: 'Create invitation' }));
    expect(await form.findByText(refusal)).toHaveRole('alert');
  }
  expect(screen.queryByText('The key is malformed.')).toBeNull();
  expect(key).toHaveValue('HK1');
});

it.each([
  ['node', /do not allow you to invite/, 0],
  ['authorised_device', /is authorised to admit/, 1],
  ['recovery_key', /with the recovery key/, 1],
])('without the permission, inviting by %s is offered only if it can succeed', async (method, text, buttons) => {
  mockApi({
    'GET /me': { person: { id: 'p1', kind: 'person', title: 'Mei Lin' }, may: { 'device.invite': false } },
    'GET /sync/invites': { invites: [], method },
    'GET /sync': { embedded: false, peers: [] },
  });
  await renderWithProviders(<Invites />);
  expect(await screen.findByText(text)).toBeVisible();
  expect(screen.queryAllByRole('button', { name: 'Create invitation' })).toHaveLength(buttons);
});
