import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { ana, mockApi, renderWithProviders } from '@test/world';
import type { ParkedEdit, SyncStatus, PendingEdit } from '@/bridge/api.gen';
import { Conflicts } from './Conflicts';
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

describe('a parked edit', () => {
  const parked: ParkedEdit = {
    edit: 'p1',
    record: { id: 'r', kind: 'incident', title: 'VPN drops', number: 'INC-LYO-00001' },
    action: 'resolve',
    reason: { code: 'transition_refused', sentence: 'The status is now “Closed” and cannot change to “Resolved”.' },
    by: ana,
    at: '2026-03-10T12:00:00Z',
    device: 'laptop',
    texts: [{ field: 'resolution_text', label: 'resolution_text', text: 'Changed the fuser' }],
    mine: true,
    kept: false,
  };

  it('can be retried, kept as a note or opened for editing', async () => {
    const requests = mockApi({
      'GET /conflicts': { conflicts: [], parked: [parked], total: 1 },
      'POST /sync/retry': parked.record,
      'POST /tickets/r/note': {},
      'POST /records/r/changes': {},
    });
    await renderWithProviders(<Conflicts />);
    const card = await screen.findByRole('group', { name: /could not be applied/ });
    expect(card).toHaveTextContent('The status is now “Closed” and cannot change to “Resolved”.');
    expect(within(card).getByRole('link', { name: 'Edit and resubmit' })).toHaveAttribute('href', '/tickets/r');
    await userEvent.click(within(card).getByRole('button', { name: 'Retry' }));
    await waitFor(() => {
      expect(requests.find((request) => request.path === '/sync/retry')?.body).toEqual({ edit: 'p1' });
    });
    await waitFor(() => {
      expect(within(card).getByRole('button', { name: 'Save as note' })).toBeEnabled();
    });
    await userEvent.click(within(card).getByRole('button', { name: 'Save as note' }));
    await waitFor(() => {
      expect(requests.find((request) => request.path === '/records/r/changes')?.body).toEqual({
        action: 'settle',
        changes: [{ op: 'settle', edit: 'p1' }],
      });
    });
    expect(requests.find((request) => request.path === '/tickets/r/note')?.body).toMatchObject({
      text: 'Changed the fuser',
    });
  });

  it('shows what changed before an approval arrived, and offers to retry', async () => {
    const changed = [{ field: 'description', label: 'Description', then: 'It costs 900', now: 'It costs 9,000' }];
    mockApi({
      'GET /conflicts': {
        conflicts: [],
        parked: [
          { ...parked, texts: [], reason: { code: 'judged_changed', sentence: 'The record was edited.' }, changed },
        ],
        total: 1,
      },
    });
    await renderWithProviders(<Conflicts />, { language: 'de' });
    const card = await screen.findByRole('group', { name: /wurde nicht übernommen/ });
    expect(card.querySelector('del')).toHaveTextContent('900');
    expect(card.querySelector('ins')).toHaveTextContent('9,000');
    expect(within(card).getAllByRole('button')[0]).toHaveTextContent('Erneut versuchen');
  });

  it.each([
    ['en', ['ActiveCurrent: NoProposed: Yes', 'AssigneeCurrent: Not setProposed: Ben Tech', 'Proposed: log.txt']],
    [
      'de',
      [
        'AktivAktuell: NeinVorgeschlagen: Ja',
        'Aktuell: Nicht gesetztVorgeschlagen: Ben Tech',
        'Vorgeschlagen: log.txt',
      ],
    ],
  ] as const)('lists the current and the proposed values in %s', async (language, lines) => {
    const proposed = [
      { field: 'active', label: 'Active', type: 'flag', effect: 'replace', current: ['false'], proposed: ['true'] },
      { field: 'assignee', label: 'Assignee', type: 'ref', effect: 'replace', current: [], proposed: ['Ben Tech'] },
      { field: 'attachments', label: 'Attachments', type: 'entry', effect: 'add', current: [], proposed: ['log.txt'] },
    ];
    mockApi({ 'GET /conflicts': { conflicts: [], parked: [{ ...parked, texts: [], proposed }], total: 1 } });
    await renderWithProviders(<Conflicts />, { language });
    const card = await screen.findByRole('group', { name: /could not be applied|wurde nicht übernommen/ });
    for (const line of lines) expect(card).toHaveTextContent(line);
  });

  it.each([
    ['transition_refused', 'Edit and resubmit', ['Edit and resubmit', 'Retry', 'Dismiss', 'Save as note', 'Copy']],
    ['device_revoked', 'Resubmit as me', ['Resubmit as me', 'Edit and resubmit', 'Dismiss', 'Save as note', 'Copy']],
    ['poison', 'Dismiss', ['Dismiss', 'Edit and resubmit', 'Save as note', 'Copy']],
  ])('rejected with %s has the primary action %s', async (code, first, all) => {
    mockApi({
      'GET /conflicts': {
        conflicts: [],
        parked: [{ ...parked, reason: { code, sentence: 'The edit was rejected.' } }],
        total: 1,
      },
    });
    await renderWithProviders(<Conflicts />);
    const card = await screen.findByRole('group', { name: /could not be applied/ });
    const actions = [...card.querySelectorAll<HTMLElement>('button, a')];
    expect(actions.map((action) => action.textContent)).toEqual(all);
    expect(
      actions.filter((action) => action.dataset['variant'] === 'filled').map((action) => action.textContent),
    ).toEqual([first]);
  });

  it('can be dismissed even if its record does not exist', async () => {
    const requests = mockApi({
      'GET /conflicts': { conflicts: [], parked: [{ ...parked, record: { id: 'g', kind: '', title: '' } }], total: 1 },
      'POST /sync/give-up': {},
    });
    await renderWithProviders(<Conflicts />);
    await userEvent.click(await screen.findByRole('button', { name: 'Dismiss' }));
    await waitFor(() => {
      expect(requests.find((request) => request.path === '/sync/give-up')?.body).toEqual({ edits: ['p1'] });
    });
    expect(screen.queryByRole('link', { name: 'Edit and resubmit' })).toBeNull();
  });
});
