import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { mockApi, renderWithProviders } from '@test/world';
import { Devices } from './Devices';

const device = {
  id: 'd1',
  name: 'Desktop B',
  role: 'desktop',
  site: 'LYO',
  sites: ['BER'],
  enrolled: '2026-03-10T11:00:00Z',
  lastSeen: null,
};

afterEach(() => {
  vi.unstubAllGlobals();
});

it("lets an administrator assign a device's sites", async () => {
  const requests = mockApi({
    'GET /me': { person: null, site: 'LYO', may: { 'cluster.manage': true } },
    'GET /sync/devices': { devices: [device] },
    'GET /places': {
      places: [
        { code: 'BER', name: 'Berlin' },
        { code: 'LYO', name: 'Lyon' },
      ],
    },
    'PUT /sync/devices/d1/sites': { devices: [] },
  });
  await renderWithProviders(<Devices ownDeviceId="d2" />);
  expect(await screen.findByText('BER')).toBeVisible();
  await userEvent.click(screen.getByRole('button', { name: 'Edit name and sites of Desktop B…' }));
  const home = await screen.findByRole('combobox', { name: 'Home site' });
  await userEvent.click(home);
  await userEvent.click(await screen.findByRole('option', { name: 'BER' }));
  await userEvent.click(screen.getByRole('button', { name: 'Save' }));
  await waitFor(() => {
    expect(requests.find((request) => request.method === 'PUT')?.body).toEqual({ site: 'BER', sites: [] });
  });
});

it('lets an administrator rename a device without changing its sites', async () => {
  const requests = mockApi({
    'GET /me': { person: null, site: 'LYO', may: { 'cluster.manage': true } },
    'GET /sync/devices': { devices: [device] },
    'GET /places': { places: [] },
    'PUT /sync/devices/d1/name': { devices: [] },
  });
  await renderWithProviders(<Devices ownDeviceId="d2" />);
  await userEvent.click(await screen.findByRole('button', { name: 'Edit name and sites of Desktop B…' }));
  const name = await screen.findByRole('textbox', { name: 'Name' });
  await userEvent.clear(name);
  expect(screen.getByRole('button', { name: 'Save' })).toBeDisabled();
  await userEvent.type(name, 'Ward 3');
  await userEvent.click(screen.getByRole('button', { name: 'Save' }));
  await waitFor(() => {
    expect(screen.queryByRole('textbox', { name: 'Name' })).not.toBeInTheDocument();
  });
  expect(requests.filter((request) => request.method === 'PUT')).toEqual([
    { method: 'PUT', path: '/sync/devices/d1/name', body: { name: 'Ward 3' } },
  ]);
});

it('flags a copied device until an administrator confirms that only one copy remains', async () => {
  const requests = mockApi({
    'GET /me': { person: null, site: 'LYO', may: { 'device.revoke': true } },
    'GET /sync/devices': {
      devices: [
        { ...device, copied: true },
        { ...device, id: 'd3', name: 'Desktop C' },
      ],
    },
    'GET /records/d1': { id: 'd1', fields: [{ name: 'copied', value: true, seen: ['e1'], conflicts: [] }] },
    'POST /records/d1/changes': {},
  });
  await renderWithProviders(<Devices ownDeviceId="d2" />);
  expect(await screen.findAllByText('Two copies in use')).toHaveLength(1);
  await userEvent.click(screen.getByRole('button', { name: 'Mark as resolved: only one copy of Desktop B remains' }));
  await waitFor(() => {
    expect(requests.find((request) => request.method === 'POST')?.body).toEqual({
      action: 'settle_copy',
      changes: [{ op: 'set', field: 'copied', value: false, seen: ['e1'] }],
    });
  });
});

it('revokes a device as lost by default, and lists what goes with it', async () => {
  const requests = mockApi({
    'GET /me': { person: null, site: 'LYO', may: { 'device.revoke': true } },
    'GET /sync/devices': { devices: [device] },
    'GET /sync/devices/d1/credentials': {
      credentials: [{ id: 'p1', label: 'Phone: Pixel', person: { id: 'b', title: 'Ben', kind: 'person' } }],
    },
    'POST /sync/devices/d1/shut-out': { devices: [] },
  });
  await renderWithProviders(<Devices ownDeviceId="d2" />);
  await userEvent.click(await screen.findByRole('button', { name: 'Revoke Desktop B…' }));
  const list = await screen.findByRole('list', { name: 'Revoked together with the device' });
  expect(list).toHaveTextContent('Phone: Pixel · Ben');
  await userEvent.type(screen.getByRole('textbox', { name: 'Reason' }), 'Stolen');
  await userEvent.click(screen.getByRole('button', { name: 'Revoke device' }));
  await waitFor(() => {
    expect(requests.find((request) => request.method === 'POST')?.body).toEqual({
      as: 'compromised',
      why: 'Stolen',
      wipe: false,
    });
  });
});

it('lets a replaced device be reported as lost', async () => {
  mockApi({
    'GET /me': { person: null, site: 'LYO', may: { 'device.revoke': true } },
    'GET /sync/devices': { devices: [{ ...device, revoked: 'Replaced', shutOut: 'left' }] },
    'GET /sync/devices/d1/credentials': { credentials: [] },
  });
  await renderWithProviders(<Devices ownDeviceId="d2" />);
  await userEvent.click(await screen.findByRole('button', { name: 'Report as lost: Desktop B' }));
  expect(await screen.findByRole('radio', { name: 'Lost, stolen or compromised' })).toBeChecked();
  expect(screen.getAllByRole('radio')).toHaveLength(1);
});

it('generates the rejoin command for a node left behind by a recovery', async () => {
  const requests = mockApi({
    'GET /me': { person: null, site: 'LYO', may: { 'cluster.manage': true } },
    'POST /sync/invites': { text: 'HF1-ABC', role: 'node', expires: '2026-11-22T08:00:00Z', addresses: [] },
    'GET /sync/devices': {
      devices: [
        { ...device, id: 'd2', name: 'Desktop C', leftBehind: '2-1' },
        { ...device, leftBehind: '2-1' },
      ],
    },
  });
  await renderWithProviders(<Devices ownDeviceId="d2" />);
  expect(await screen.findAllByText('Excluded by recovery')).toHaveLength(2);
  await userEvent.click(await screen.findByRole('button', { name: /^Rejoin .+…$/ }));
  await userEvent.click(await screen.findByRole('button', { name: 'Create command' }));
  expect(await screen.findByText('holdfast rejoin HF1-ABC')).toBeVisible();
  expect(screen.getByText(/^Stop Holdfast on Desktop B /)).toBeVisible();
  expect(requests.find((request) => request.method === 'POST')?.body).toEqual({ role: 'node' });
});
