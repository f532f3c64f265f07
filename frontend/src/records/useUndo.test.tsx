import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { program, record, show } from '@test/world';
import { textsIn } from '@/lib/i18n';
import { toasts } from '@/state/toasts';
import { pushIrreversible, pushUndo, undoStack } from '@/state/undo';
import { toastDone, useUndo } from './useUndo';

afterEach(() => {
  vi.unstubAllGlobals();
});

function Undo() {
  return <button onClick={useUndo()}>Undo</button>;
}

it('reports that creating a ticket cannot be undone, using its current number', async () => {
  program({ 'GET /records/r1': record([]) });
  pushIrreversible('create', record([], { number: null }));
  await show(<Undo />);
  await userEvent.click(screen.getByRole('button', { name: 'Undo' }));
  await waitFor(() => {
    expect(toasts.get().map((one) => one.sentence)).toEqual([
      '“create” on INC-LYO-00042 VPN drops cannot be undone. Ctrl Z once more undoes what was before it.',
    ]);
  });
});

it('reports two irreversible edits of one record only once', async () => {
  program({ 'GET /records/r1': record([]) });
  undoStack.set([]);
  pushIrreversible('settle', record([]));
  pushIrreversible('settle', record([]));
  await show(<Undo />);
  const undo = screen.getByRole('button', { name: 'Undo' });
  const lastToast = () => toasts.get().at(-1)?.sentence ?? '';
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
  program({ 'POST /records/changes/undo': { changed: 3, refused: 0, reasons: [], edits: [] } });
  for (const sentence of ['2 tickets changed', '3 tickets changed']) {
    pushUndo({ action: 'edit', done: [], together: [] });
    toastDone(textsIn('en'), sentence, () => undefined);
  }
  await show(<Undo />);
  await userEvent.click(screen.getByRole('button', { name: 'Undo' }));
  await waitFor(() => {
    expect(toasts.get()).toHaveLength(2);
  });
  expect(toasts.get().map((one) => one.sentence)).toEqual(['2 tickets changed', expect.stringContaining('3')]);
  expect(toasts.get()[1]?.undoes).toBeUndefined();
});
