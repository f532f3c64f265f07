import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { errorResponse, mockApi, renderWithProviders } from '@test/world';
import type { ClusterHealth as Facts } from '@/bridge/api.gen';
import { ClusterHealth } from './ClusterHealth';

const facts = (overrides: Partial<Facts> = {}): Facts => ({
  recoveries: [],
  recoveryKey: '2026-03-01T08:00:00Z',
  makesKeys: true,
  mayManage: true,
  backupFile: '/mnt/new.age',
  node: true,
  checks: [],
  ...overrides,
});
const members = {
  members: [
    { id: 'n1', name: 'N1', address: 'a', voter: true, leader: true, healthy: true, lag: '0' },
    { id: 'n2', name: 'N2', address: 'b', voter: true, leader: false, healthy: false, lag: '3' },
  ],
};

afterEach(() => {
  vi.unstubAllGlobals();
});

describe('cluster health', () => {
  it('names nodes, leader, recoveries, key and backup without jargon', async () => {
    mockApi({
      'GET /sync/care': facts({
        recoveries: [
          { generation: '2-1', at: '2026-03-01T08:00:00Z', device: 'N0' },
          { generation: '3-1', at: '2026-03-02T08:00:00Z', device: 'N1' },
        ],
      }),
      'GET /sync/members': members,
      'GET /sync/renumbered': {
        records: [
          {
            record: { id: 'r', kind: 'incident', title: 'VPN drops', number: 'INC-LYO-00012' },
            former: ['INC-LYO-00007'],
          },
        ],
      },
    });
    await renderWithProviders(<ClusterHealth openTab={() => {}} />);
    const section = await screen.findByRole('region', { name: 'Backup and recovery' });
    await waitFor(() => {
      expect(section).toHaveTextContent('1 of 2 nodes reachable · Leader: N1');
    });
    expect(section).toHaveTextContent(/Twice, most recently .* from N1/);
    expect(section).toHaveTextContent('No backup has been made on this device');
    const row = within(await screen.findByRole('table', { name: 'Renumbered records' })).getAllByRole('row')[1];
    expect(row).toHaveTextContent('INC-LYO-00007INC-LYO-00012VPN drops');
    expect(screen.queryByRole('region', { name: 'Needs attention' })).toBeNull();
  });

  it('shows a node that the leader cannot reach, although this device has no problem of its own', async () => {
    const lost = { name: 'reachable', state: 'failing', problem: 'N2 is unreachable', advice: 'Start it.' };
    mockApi({
      'GET /sync/care': facts({ node: false }),
      'GET /sync/members': members,
      'GET /health': { stale: false, checks: [], nodes: [{ id: 'n2', checks: [lost] }] },
    });
    await renderWithProviders(<ClusterHealth openTab={() => {}} />);
    expect(await screen.findByRole('region', { name: 'Failing checks' })).toHaveTextContent('N2 is unreachable');
    expect(screen.getByText('1 warning needs attention. See above.')).toBeVisible();
  });

  it('does not count a node of unknown health as reachable', async () => {
    mockApi({
      'GET /sync/care': facts(),
      'GET /sync/members': { members: members.members.map((member) => ({ ...member, unknown: !member.healthy })) },
    });
    await renderWithProviders(<ClusterHealth openTab={() => {}} />);
    expect(await screen.findByText(/1 reachable, 1 not checked by this device/)).toBeVisible();
  });

  it('shows each failed check with one message and one button, in German', async () => {
    const go = vi.fn();
    mockApi({
      'GET /sync/care': facts({
        checks: [
          { name: 'clock', ok: true, sentence: 'No problems found.' },
          {
            name: 'node',
            ok: false,
            about: 'N2',
            sentence: 'Der Knoten N2 antwortet nicht.',
          },
          {
            name: 'backup_age',
            ok: false,
            count: 12,
            sentence: 'Die letzte Sicherung ist 12 Tage alt. Erstellen Sie eine neue.',
          },
        ],
      }),
      'GET /sync/members': members,
      'GET /sync/renumbered': { records: [] },
    });
    await renderWithProviders(<ClusterHealth openTab={go} />, { language: 'de' });
    const section = await screen.findByRole('region', { name: 'Handlungsbedarf' });
    const rows = within(section).getAllByRole('listitem');
    expect(rows).toHaveLength(2);
    expect(rows[0]).toHaveTextContent('Der Knoten N2 antwortet nicht.');
    expect(rows[1]).toHaveTextContent('Die letzte Sicherung ist 12 Tage alt. Erstellen Sie eine neue.');
    for (const row of rows) expect(within(row).getAllByRole('button')).toHaveLength(1);
    await userEvent.click(within(section).getByRole('button', { name: /^Knoten anzeigen/ }));
    expect(go).toHaveBeenCalledWith('members');
  });

  it('reports when all checks pass', async () => {
    mockApi({
      'GET /sync/care': facts({ checks: [{ name: 'clock', ok: true, sentence: 'No problems found.' }] }),
      'GET /sync/members': members,
      'GET /sync/renumbered': { records: [] },
    });
    await renderWithProviders(<ClusterHealth openTab={() => {}} />);
    const section = await screen.findByRole('region', { name: 'Backup and recovery' });
    expect(await within(section).findByText('This device found no problems.')).toBeVisible();
  });

  it('counts being left behind by a recovery as a problem', async () => {
    mockApi({
      'GET /sync/care': facts(),
      'GET /sync': { state: 'up_to_date', leftBehind: true },
      'GET /sync/members': members,
      'GET /sync/renumbered': { records: [] },
    });
    await renderWithProviders(<ClusterHealth openTab={() => {}} />);
    const section = await screen.findByRole('region', { name: 'Backup and recovery' });
    expect(await within(section).findByText('1 warning needs attention. See above.')).toBeVisible();
  });

  it('hides a warning once it is acknowledged', async () => {
    const folder =
      'The data folder /mnt/files is on a network drive. Holdfast may lose work there if the network fails. Move it to a local disk.';
    mockApi({
      'GET /sync/care': facts({ checks: [{ name: 'folder', ok: false, sentence: folder }] }),
      'GET /sync/members': members,
      'GET /sync/renumbered': { records: [] },
    });
    await renderWithProviders(<ClusterHealth openTab={() => {}} />);
    await userEvent.click(await screen.findByRole('button', { name: `OK: ${folder}` }));
    expect(screen.queryByText(folder)).toBeNull();
  });

  it('links from edits that need a newer version to the pending edits', async () => {
    const go = vi.fn();
    mockApi({
      'GET /sync/care': facts({
        checks: [
          {
            name: 'needs_newer',
            ok: false,
            count: 2,
            sentence: 'Einige Änderungen stammen aus einer neueren Holdfast-Version.',
          },
        ],
      }),
      'GET /sync/members': members,
      'GET /sync/renumbered': { records: [] },
    });
    await renderWithProviders(<ClusterHealth openTab={go} />, { language: 'de' });
    const section = await screen.findByRole('region', { name: 'Handlungsbedarf' });
    expect(section).toHaveTextContent('Einige Änderungen stammen aus einer neueren Holdfast-Version');
    await userEvent.click(within(section).getByRole('button', { name: /^Ausstehende Änderungen anzeigen/ }));
    expect(go).toHaveBeenCalledWith('waiting');
  });

  it('names a copied device and links to the device list', async () => {
    const go = vi.fn();
    mockApi({
      'GET /sync/care': facts({
        checks: [
          {
            name: 'device_copied',
            ok: false,
            about: 'Laptop 7',
            sentence: 'Zwei Kopien des Geräts Laptop 7 haben Änderungen unter derselben Identität gespeichert.',
          },
        ],
      }),
      'GET /sync/members': members,
      'GET /sync/renumbered': { records: [] },
    });
    await renderWithProviders(<ClusterHealth openTab={go} />, { language: 'de' });
    const section = await screen.findByRole('region', { name: 'Handlungsbedarf' });
    expect(section).toHaveTextContent(
      'Zwei Kopien des Geräts Laptop 7 haben Änderungen unter derselben Identität gespeichert.',
    );
    await userEvent.click(within(section).getByRole('button', { name: /^Geräte anzeigen/ }));
    expect(go).toHaveBeenCalledWith('devices');
  });

  it('writes a backup to the chosen path, and keeps the form open on failure', async () => {
    let full = true;
    const requests = mockApi({
      'GET /sync/care': facts({
        checks: [{ name: 'backup', ok: false, sentence: 'No backup has been made here. Create one on another disk.' }],
      }),
      'GET /sync/members': members,
      'GET /sync/renumbered': { records: [] },
      'POST /sync/backup': () =>
        full
          ? errorResponse(507, 'disk_full', 'The disk is full.')
          : { file: '/mnt/new.age.2', at: '2026-03-10T12:00:00Z', bytes: 2_100_000, files: 1, waiting: 0, spaces: 2 },
    });
    await renderWithProviders(<ClusterHealth openTab={() => {}} />);
    await userEvent.click(await screen.findByRole('button', { name: /^Back up now: / }));
    const dialog = await screen.findByRole('dialog', { name: 'Back up this site' });
    const file = within(dialog).getByRole('textbox', { name: 'File' });
    expect(file).toHaveValue('/mnt/new.age');
    await userEvent.type(file, '.2{Enter}');
    await waitFor(() => {
      expect(requests.at(-1)?.path).toBe('/sync/backup');
    });
    expect(file).toHaveValue('/mnt/new.age.2');
    full = false;
    await waitFor(() => {
      expect(within(dialog).getByRole('button', { name: 'Back up' })).toBeEnabled();
    });
    await userEvent.click(within(dialog).getByRole('button', { name: 'Back up' }));
    expect(await within(dialog).findByText('Backup created and verified: 2.1 MB, 1 attachment.')).toBeVisible();
  });

  it('shows a new recovery key until it is confirmed as written down', async () => {
    mockApi({
      'GET /sync/care': facts({ recoveryKey: null }),
      'GET /sync/members': members,
      'GET /sync/renumbered': { records: [] },
      'POST /sync/recovery-key': { key: 'hfr-AAAA' },
      'POST /setup/secrets/written': {},
    });
    await renderWithProviders(<ClusterHealth openTab={() => {}} />);
    await userEvent.click(await screen.findByRole('button', { name: 'Create recovery key' }));
    const dialog = await screen.findByRole('dialog');
    await userEvent.click(within(dialog).getByRole('button', { name: 'Create recovery key' }));
    expect(await within(dialog).findByRole('status', { name: 'Recovery key' })).toHaveTextContent('hfr-AAAA');
    const done = within(dialog).getByRole('button', { name: 'Done' });
    expect(done).toBeDisabled();
    await userEvent.keyboard('{Escape}');
    expect(within(dialog).getByRole('status', { name: 'Recovery key' })).toBeVisible();
    await userEvent.click(within(dialog).getByRole('checkbox', { name: 'I have written it down' }));
    await userEvent.click(done);
    await waitFor(() => {
      expect(screen.queryByRole('dialog')).toBeNull();
    });
    expect(document.body).not.toHaveTextContent('hfr-AAAA');
  });
});
