import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { mockApi, makeField, makeRecord, renderWithProviders } from '@test/world';
import type { BulkEditResult } from '@/bridge/api.gen';
import { toasts } from '@/state/toasts';
import { describeEdit, pushIrreversible, pushUndo, undoStack } from '@/state/undo';
import { useToastWithUndo, useUndo } from './useUndo';

afterEach(() => {
  vi.unstubAllGlobals();
});

function Undo() {
  return <button onClick={useUndo()}>Undo</button>;
}

/** Renders the Undo button and returns the function that shows a toast with its own Undo button. */
async function renderUndo() {
  const rendered = vi.fn<(show: ReturnType<typeof useToastWithUndo>) => void>();
  function Toaster() {
    rendered(useToastWithUndo());
    return <Undo />;
  }
  await renderWithProviders(<Toaster />);
  return (message: string, bulk?: BulkEditResult) => rendered.mock.lastCall?.[0](message, bulk);
}

const bulkResult = (...records: string[]): BulkEditResult => ({
  changed: records.length,
  refused: 0,
  same: 0,
  reasons: [],
  fields: [],
  edits: records.map((record) => ({ record, edit: `edit-${record}` })),
});

it('undoes the edit that a toast announces, not a later one', async () => {
  const requests = mockApi({ 'POST /records/changes/undo': bulkResult('r1') });
  const toastWithUndo = await renderUndo();
  const [announced, later] = [bulkResult('r1'), bulkResult('r2')];
  for (const { edits } of [announced, later]) pushUndo({ action: 'edit', done: [], bulkEdits: edits });
  toastWithUndo('1 ticket changed', announced);
  toasts.get()[0]?.action?.run();
  await waitFor(() => {
    expect(requests.find(({ method }) => method === 'POST')?.body).toEqual({ edits: announced.edits });
    expect(toasts.get()[0]?.action?.label).toBe('Redo');
  });
  expect(undoStack.get().map((entry) => entry.bulkEdits)).toEqual([later.edits]);
});

it('offers no undo for a bulk edit that changed nothing', async () => {
  mockApi({});
  const toastWithUndo = await renderUndo();
  pushUndo({ action: 'edit', done: [] });
  toastWithUndo('Corrected', bulkResult());
  expect(toasts.get().map(({ message, action }) => [message, action])).toEqual([['Corrected', undefined]]);
});

it('reports that creating a ticket cannot be undone, using its current number', async () => {
  mockApi({ 'GET /records/r1': makeRecord([]) });
  pushIrreversible('create', makeRecord([], { number: null }));
  await renderWithProviders(<Undo />);
  await userEvent.click(screen.getByRole('button', { name: 'Undo' }));
  await waitFor(() => {
    expect(toasts.get().map((one) => one.message)).toEqual([
      'Your last edit of INC-LYO-00042 VPN drops cannot be undone. Press Ctrl+Z again to undo the previous edit.',
    ]);
  });
});

it('reports two irreversible edits of one record only once', async () => {
  mockApi({ 'GET /records/r1': makeRecord([]) });
  undoStack.set([]);
  pushIrreversible('settle', makeRecord([]));
  pushIrreversible('settle', makeRecord([]));
  await renderWithProviders(<Undo />);
  const undo = screen.getByRole('button', { name: 'Undo' });
  const lastToast = () => toasts.get().at(-1)?.message ?? '';
  await userEvent.click(undo);
  await waitFor(() => {
    expect(lastToast()).toContain('cannot be undone');
  });
  await userEvent.click(undo);
  await waitFor(() => {
    expect(lastToast()).toBe('Nothing to undo');
  });
});

it('dismisses the toast of the undone edit and keeps older toasts', async () => {
  mockApi({ 'POST /records/changes/undo': { changed: 3, refused: 0, reasons: [], edits: [] } });
  const toastWithUndo = await renderUndo();
  for (const sentence of ['2 tickets changed', '3 tickets changed']) {
    pushUndo({ action: 'edit', done: [], bulkEdits: [] });
    toastWithUndo(sentence);
  }
  await userEvent.click(screen.getByRole('button', { name: 'Undo' }));
  await waitFor(() => {
    expect(toasts.get()).toHaveLength(2);
  });
  expect(toasts.get().map((one) => one.message)).toEqual(['2 tickets changed', expect.stringContaining('3')]);
  expect(toasts.get()[1]?.undoes).toBeUndefined();
});

it('says that a bulk edit which restricted records cannot be undone, and keeps the edit before it', async () => {
  mockApi({});
  const earlier = { action: 'tag', done: [], bulkEdits: bulkResult('r1').edits };
  undoStack.set([earlier, { action: 'edit', done: [], restricts: true }]);
  await renderWithProviders(<Undo />);
  await userEvent.click(screen.getByRole('button', { name: 'Undo' }));
  await waitFor(() => {
    expect(toasts.get().at(-1)?.message).toContain('changed a restriction and cannot be undone');
  });
  expect(undoStack.get()).toEqual([earlier]);
});

it('withdraws an edit that was parked', async () => {
  const status = (value: string) => [makeField('status', { rule: 'state', value, seen: [`edit-${value}`] })];
  const requests = mockApi({
    'GET /records/r1': { ...makeRecord(status('on_hold')), parked: [{ edits: ['edit-resolved'] }] },
    'POST /records/changes/undo': { ...bulkResult('r1'), edits: [] },
  });
  await renderUndo();
  const changes = [{ op: 'transition', from: 'new', to: 'resolved', with: {} }] as const;
  pushUndo({ action: 'transition', done: [describeEdit(makeRecord(status('resolved')), changes, status('new'))] });
  await userEvent.click(await screen.findByRole('button', { name: 'Undo' }));
  await waitFor(() => {
    expect(toasts.get().map(({ message, action }) => [message, action])).toEqual([['Undone on 1 record', undefined]]);
  });
  expect(requests.find(({ method }) => method === 'POST')?.body).toEqual({
    edits: [{ record: 'r1', edit: 'edit-resolved' }],
  });
});
