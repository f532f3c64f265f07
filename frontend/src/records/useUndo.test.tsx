import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { mockApi, makeRecord, renderWithProviders } from '@test/world';
import { textsIn } from '@/lib/i18n';
import { toasts } from '@/state/toasts';
import { pushIrreversible, pushUndo, undoStack } from '@/state/undo';
import { toastWithUndo, useUndo } from './useUndo';

afterEach(() => {
  vi.unstubAllGlobals();
});

function Undo() {
  return <button onClick={useUndo()}>Undo</button>;
}

it('reports that creating a ticket cannot be undone, using its current number', async () => {
  mockApi({ 'GET /records/r1': makeRecord([]) });
  pushIrreversible('create', makeRecord([], { number: null }));
  await renderWithProviders(<Undo />);
  await userEvent.click(screen.getByRole('button', { name: 'Undo' }));
  await waitFor(() => {
    expect(toasts.get().map((one) => one.message)).toEqual([
      '“create” on INC-LYO-00042 VPN drops cannot be undone. Press Ctrl+Z again to undo the previous edit.',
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
  for (const sentence of ['2 tickets changed', '3 tickets changed']) {
    pushUndo({ action: 'edit', done: [], bulkEdits: [] });
    toastWithUndo(textsIn('en'), sentence, () => undefined);
  }
  await renderWithProviders(<Undo />);
  await userEvent.click(screen.getByRole('button', { name: 'Undo' }));
  await waitFor(() => {
    expect(toasts.get()).toHaveLength(2);
  });
  expect(toasts.get().map((one) => one.message)).toEqual(['2 tickets changed', expect.stringContaining('3')]);
  expect(toasts.get()[1]?.undoes).toBeUndefined();
});
