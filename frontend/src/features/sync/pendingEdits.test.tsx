import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { ana, mockApi, renderWithProviders } from '@test/world';
import type { SyncStatus, PendingEdit } from '@/bridge/api.gen';
import { PendingEdits } from './PendingEdits';

const edit = (name: string, part: Partial<PendingEdit> = {}): PendingEdit => ({
  edit: name,
  record: { id: 'r', kind: 'incident', title: 'VPN drops', number: 'INC-LYO-00001' },
  action: 'edit',
  at: '2026-03-10T12:00:00Z',
  by: ana,
  device: 'laptop',
  texts: [],
  newer: false,
  lacks: [],
  ...part,
});
const status = { state: 'waiting' } as SyncStatus;

afterEach(() => {
  vi.unstubAllGlobals();
});

describe('pending edits', () => {
  it('names the new status', async () => {
    const edits = [
      edit('a', { action: 'transition', status: 'Resolved' }),
      edit('b', { action: 'macro', status: 'Closed' }),
    ];
    mockApi({ 'GET /sync/waiting': { edits, total: 2 } });
    await renderWithProviders(<PendingEdits status={status} />, { language: 'de' });
    const table = await screen.findByRole('table');
    expect(table).toHaveTextContent('Status ändern: Gelöst');
    expect(table).toHaveTextContent(': Status → Geschlossen');
  });

  it('explains orphaned edits, shows their text and discards them', async () => {
    const orphaned = { record: { id: 'g', kind: '', title: '' } as unknown as PendingEdit['record'], lacks: ['g'] };
    const requests = mockApi({
      'GET /sync/waiting': {
        edits: [
          edit('a', {
            ...orphaned,
            texts: [{ field: 'description', label: 'description', text: 'Typed for nothing?' }],
          }),
          edit('b', { ...orphaned, behind: 'a' }),
          edit('c', { behind: 'a' }),
        ],
        total: 3,
      },
      'POST /sync/give-up': { edits: [], total: 0 },
    });
    await renderWithProviders(<PendingEdits status={status} />);
    const card = await screen.findByRole('group', { name: '2 edits to a missing record' });
    expect(card).toHaveTextContent('Typed for nothing?');
    expect(card).toHaveTextContent('1 later edit is blocked.');
    const rows = within(screen.getByRole('table', { name: 'Pending' })).getAllByRole('row');
    expect(rows).toHaveLength(2); // Includes the header row.
    expect(rows[1]).toHaveTextContent('Blocked by an earlier edit from the same device.');
    await userEvent.click(within(card).getByRole('button', { name: /^Discard/ }));
    expect(requests.filter((request) => request.method === 'POST')).toEqual([]);
    await userEvent.keyboard('{Enter}');
    await waitFor(() => {
      expect(requests.find((request) => request.method === 'POST')?.body).toEqual({ edits: ['a', 'b'] });
    });
  });
});
