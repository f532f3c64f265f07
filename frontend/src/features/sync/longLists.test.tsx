import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { ana, mockApi, renderWithProviders } from '@test/world';
import type { ConflictView, Device, Peer, SyncStatus, PendingEdit } from '@/bridge/api.gen';
import { Conflicts } from './Conflicts';
import { Devices } from './Devices';
import { SyncOverview } from './SyncOverview';
import { PendingEdits } from './PendingEdits';

const times = <T,>(n: number, create: (i: number) => T): T[] => Array.from({ length: n }, (_, i) => create(i));
const rowCount = (name: string) => within(screen.getByRole('table', { name })).getAllByRole('row').length - 1;

afterEach(() => {
  vi.unstubAllGlobals();
});

describe('long lists on the sync screen', () => {
  it('pages hundreds of devices and finds them by person', async () => {
    mockApi({
      'GET /me': { person: ana, site: 'LYO', may: {} },
      'GET /sync/devices': {
        devices: times(300, (i): Device => ({
          id: `d${String(i)}`,
          name: `Laptop ${String(i)}`,
          role: 'desktop',
          person: { id: `p${String(i)}`, title: `Person ${String(i)}`, kind: 'person' },
          site: 'LYO',
          sites: [],
          enrolled: '2026-03-10T12:00:00Z',
          lastSeen: null,
        })),
      },
    });
    await renderWithProviders(<Devices ownDeviceId="d0" />);
    expect(await screen.findByText('50 of 300 shown.', { exact: false })).toBeVisible();
    expect(rowCount('Devices')).toBe(50);
    await userEvent.click(screen.getByRole('button', { name: 'Show 50 more' }));
    expect(rowCount('Devices')).toBe(100);
    await userEvent.type(screen.getByRole('searchbox', { name: 'Search by device, person or site' }), 'person 29');
    expect(rowCount('Devices')).toBe(11); // 29 and 290 to 299
    expect(screen.queryByRole('button', { name: /^Show / })).toBeNull();
    await userEvent.type(screen.getByRole('searchbox'), ' nobody');
    expect(screen.getByText('Nothing found')).toBeVisible();
  });

  it('loads more pending edits only on request', async () => {
    const edit = (i: number): PendingEdit => ({
      edit: `e${String(i)}`,
      record: { id: 'r', kind: 'incident', title: 'VPN drops' },
      action: 'edit',
      at: '2026-03-10T12:00:00Z',
      by: ana,
      device: 'laptop',
      texts: [{ field: 'title', label: 'Title', text: 'x' }],
      newer: false,
      lacks: [],
    });
    const requestedUrls: string[] = [];
    vi.stubGlobal('fetch', (address: string) => {
      requestedUrls.push(address);
      const limit = Number(new URL(address, 'http://localhost').searchParams.get('limit'));
      return Promise.resolve(new Response(JSON.stringify({ edits: times(Math.min(limit, 500), edit), total: 500 })));
    });
    await renderWithProviders(<PendingEdits status={{ state: 'waiting' } as SyncStatus} />);
    expect(await screen.findByText('100 of 500 shown.', { exact: false })).toBeVisible();
    expect(within(screen.getByRole('table', { name: 'Pending' })).getAllByRole('row')[1]).toHaveTextContent(/: Title/);
    await userEvent.click(screen.getByRole('button', { name: 'Show 100 more' }));
    expect(await screen.findByText('200 of 500 shown.', { exact: false })).toBeVisible();
    expect(rowCount('Pending')).toBe(200);
    expect(requestedUrls.filter((address) => address.includes('limit=200'))).toHaveLength(1);
  });

  it('pages hundreds of conflicts', async () => {
    const version = (value: string) => ({
      edit: value,
      value,
      display: value,
      by: ana,
      at: '2026-03-10T12:00:00Z',
      device: 'laptop',
    });
    const conflict = (i: number): ConflictView => ({
      record: { id: `r${String(i)}`, kind: 'incident', title: `Ticket ${String(i)}` },
      field: 'title',
      label: 'Title',
      type: 'text',
      rule: 'register',
      shown: version('a'),
      others: [version('b')],
      seen: [],
      mine: true,
    });
    mockApi({ 'GET /conflicts': { conflicts: times(200, conflict), parked: [], total: 200 } });
    await renderWithProviders(<Conflicts />);
    expect(await screen.findByText('20 of 200 shown.', { exact: false })).toBeVisible();
    expect(screen.getAllByRole('article')).toHaveLength(20);
    await userEvent.click(screen.getByRole('button', { name: 'Show 20 more' }));
    expect(screen.getAllByRole('article')).toHaveLength(40);
  });

  it('does not claim to know what a disconnected peer has', async () => {
    mockApi({});
    const peer = (name: string, part: Partial<Peer>): Peer => ({
      device: name,
      name,
      role: 'desktop',
      address: '',
      connected: false,
      lastExchange: null,
      covered: false,
      ...part,
    });
    const status = {
      state: 'up_to_date',
      waiting: 0,
      decisions: 0,
      device: { id: 'own', name: 'Own', person: null, site: 'LYO' },
      cluster: { id: 'c', name: 'Works' },
      spaces: [],
      peers: [peer('Away', {}), peer('Node', { role: 'node', connected: true, covered: true })],
    } as unknown as SyncStatus;
    await renderWithProviders(<SyncOverview status={status} openTab={() => undefined} />);
    const [, first, second] = within(await screen.findByRole('table', { name: 'Sync partners' })).getAllByRole('row');
    expect(first).toHaveTextContent('All synced');
    expect(second).toHaveTextContent('Unknown until connected');
    expect(second).not.toHaveTextContent('not synced yet');
  });
});
