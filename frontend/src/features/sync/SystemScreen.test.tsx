import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { mockApi, renderWithProviders } from '@test/world';
import { SyncBadge } from './SyncBadge';
import { SyncScreen } from './SyncScreen';
import { SystemScreen } from './SystemScreen';
import { uploadUpdate } from './updateUpload';

const status = { state: 'up_to_date', sentence: 'Up to date.', device: { id: 'own' }, cluster: {}, peers: [] };
const node = (id: string, state: string) => ({
  id,
  name: id,
  checks: [
    { name: 'reachable', label: 'Reachable', state, value: state },
    { name: 'backup_schedule', label: 'Scheduled backups', state: 'ok', value: 'Not set up', unused: true },
  ],
});

async function openTab(tab: string, responses: Record<string, unknown> = {}, Screen = SystemScreen) {
  mockApi({
    'GET /me': { person: null, may: {} },
    'GET /sync': status,
    'GET /sync/care': { recoveries: [], recoveryKey: null, mayManage: true, node: false, backupFile: '', checks: [] },
    'GET /sync/members': {
      seen: true,
      members: [
        { id: 'N1', healthy: true },
        { id: 'N2', unknown: true },
        { id: 'N3', unknown: true },
      ],
    },
    'GET /health': { stale: false, checks: [], nodes: [node('N1', 'ok'), node('N2', 'ok'), node('N3', 'failing')] },
    'GET /background-jobs': { jobs: [] },
    ...responses,
  });
  await renderWithProviders(<Screen params={{}} search={{ tab }} setSearch={() => {}} />);
}

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

it('counts a dead node in the overview and on the Health tab', async () => {
  await openTab('backups');
  expect(await screen.findByText(/2 of 3 nodes reachable/)).toBeVisible();
  expect(screen.getByRole('tab', { name: 'Health (1)' })).toBeVisible();
});

it('warns an administrator of a dead node in the sidebar', async () => {
  mockApi({
    'GET /me': { person: { id: 'ada' }, may: { 'cluster.manage': true } },
    'GET /sync': { ...status, peers: [{ name: 'N1' }] },
    'GET /health': { stale: false, checks: [], nodes: [node('N1', 'ok'), node('N2', 'failing')] },
  });
  await renderWithProviders(<SyncBadge />);
  expect(await screen.findByRole('img', { name: 'Failing checks' })).toBeVisible();
});

const failing = (name: string) => ({ name, state: 'failing', problem: `The check ${name} fails` });

it('lists each problem of a standalone site once in the overview', async () => {
  const checks = [
    { name: 'backup_age', ok: false, sentence: 'The backup is old.' },
    { name: 'disk', ok: false, sentence: 'The disk is full.' },
    { name: 'background_job', about: 'mail', ok: false, sentence: 'Receiving email fails.' },
  ];
  await openTab('backups', {
    'GET /sync/care': { recoveries: [], recoveryKey: null, mayManage: true, node: true, backupFile: '', checks },
    'GET /sync/members': { members: [{ id: 'N1', healthy: true }] },
    'GET /health': {
      stale: false,
      checks: ['pages', 'backup'].map(failing),
      nodes: [{ id: 'N1', checks: ['certificate', 'disk'].map(failing) }],
    },
    'GET /background-jobs': { jobs: ['mail', 'paging'].map((name) => ({ name, label: name, cause: 'Refused' })) },
  });
  expect(await screen.findByText('6 warnings need attention. See above.')).toBeVisible();
  expect(screen.getByRole('tab', { name: 'Health (6)' })).toBeVisible();
  expect(screen.getByRole('region', { name: 'Failing checks' })).toHaveTextContent(/certificate fails.*pages fails/);
  expect(screen.getByRole('table', { name: 'Failed jobs' })).toHaveTextContent('paging');
});

it.each([
  [failing('pages'), 1],
  [failing('backup'), 0],
  [{ ...failing('backup'), incident: { id: 'i', kind: 'incident' } }, 1],
])('gives a standalone site with %j %i warning signs in the sidebar', async (check, signs) => {
  mockApi({
    'GET /me': { person: { id: 'ada' }, may: { 'cluster.manage': true } },
    'GET /sync': status,
    'GET /health': { stale: false, checks: [check], nodes: [] },
  });
  await renderWithProviders(
    <>
      <SyncBadge />
      <SystemScreen params={{}} search={{ tab: 'invites' }} setSearch={() => {}} />
    </>,
  );
  await screen.findByRole('tab', { name: 'Health (1)' });
  expect(screen.queryAllByRole('img', { name: 'Failing checks' })).toHaveLength(signs);
});

it('shows no tick for backups that are not set up', async () => {
  await openTab('health');
  const row = await screen.findByRole('row', { name: /^Scheduled backups/ });
  expect(row.querySelectorAll('.tabler-icon-circle-minus')).toHaveLength(3);
});

it.each(['Offline since 07:26.', 'No leader since 07:26.'])(
  'shows “%s” in the system’s time format',
  async (sentence) => {
    vi.spyOn(navigator, 'languages', 'get').mockReturnValue(['en-US']);
    const since = new Date(2026, 2, 10, 7, 26).toISOString();
    const outage = { cause: 'no_leader', since, sentence: 'No leader since 07:26.' };
    await openTab('health', { 'GET /sync': { ...status, sentence, since, outage } }, SyncScreen);
    expect(await screen.findByText(/since .*7:26.AM/)).toBeVisible();
  },
);

it('leaves former nodes out of the versions, and installs ahead of the nodes after a confirmation', async () => {
  await openTab('updates', {
    'GET /updates': {
      version: '1.0.0',
      target: 'linux',
      keys: [],
      updates: [{ id: 'u', version: '1.1.0', status: 'waiting', packages: [] }],
    },
    'GET /sync/devices': {
      devices: [{ name: 'Former', leftBehind: '2-1' }, { name: 'Removed', revoked: 'Lost' }, { name: 'Current' }],
    },
    'POST /updates/u/install': { replaced: true, message: 'Installed.' },
  });
  expect(await screen.findByRole('table', { name: 'Versions in use' })).toHaveTextContent(/1 deviceCurrent$/);
  await userEvent.click(screen.getByRole('button', { name: /^Install anyway/ }));
  await userEvent.click(screen.getByRole('button', { name: /^Install anyway/ }));
  await waitFor(() => {
    expect(screen.getByRole('dialog')).toHaveTextContent('Installed.');
  });
  expect(within(screen.getByRole('dialog')).queryByRole('banner')).toBeNull();
});

it('discards the packages of an update whose upload fails', async () => {
  const requests = mockApi({ 'POST /updates/verify': { packages: [{ target: 'linux', file: 'holdfast' }] } });
  const file = new File(['content'], 'holdfast');
  await expect(
    uploadUpdate({ manifest: file, signature: file }, [file], () => {}, new AbortController().signal),
  ).rejects.toThrow('No answer for PUT');
  expect(requests[2]?.path).toBe(`${requests[1]?.path ?? ''}/cancel`);
});
