import { TagsInput } from '@mantine/core';
import { act, fireEvent, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, vi } from 'vitest';
import { renderWithProviders } from '@test/world';
import { localDrafts } from '@/lib/localDrafts';
import { toasts } from '@/state/toasts';
import { Dialog } from './Dialog';
import { Form, useForm } from './Form';

interface NoteProps {
  save: (another: boolean) => unknown;
  inlineError?: boolean;
  disabled?: boolean;
  leftOpen?: true;
}

function NoteForm({ save, inlineError = false, disabled = false, leftOpen }: NoteProps) {
  const form = useForm((another) => save(another), { inlineError });
  return (
    <Form form={form} aria-label="Note" disabled={disabled} submitLabel="Save">
      <input aria-label="Text" />
      <input aria-label="Person" data-left-open={leftOpen} />
    </Form>
  );
}

it('saves once, however often it is submitted meanwhile', async () => {
  const save = vi.fn(() => new Promise(() => {}));
  await renderWithProviders(<NoteForm save={save} />);
  const form = screen.getByRole('form');
  act(() => {
    fireEvent.submit(form);
    fireEvent.submit(form);
  });
  fireEvent.submit(form);
  expect(save).toHaveBeenCalledOnce();
  expect(screen.getByRole('button', { name: 'Save' })).toBeDisabled();
});

it.each([true, false])('keeps the text after a failure and saves again (inline error: %s)', async (inlineError) => {
  toasts.set([]);
  const save = vi.fn<() => Promise<void>>().mockRejectedValueOnce(new Error()).mockResolvedValue();
  await renderWithProviders(<NoteForm save={save} inlineError={inlineError} />);
  await userEvent.type(screen.getByLabelText('Text'), 'Printer{Enter}');
  await waitFor(() => {
    expect(screen.getByRole('button', { name: 'Save' })).toBeEnabled();
  });
  expect(screen.getByLabelText('Text')).toHaveValue('Printer');
  expect(screen.queryAllByRole('alert')).toHaveLength(inlineError ? 1 : 0);
  expect(toasts.get()).toHaveLength(inlineError ? 0 : 1);
  await userEvent.keyboard('{Control>}{Shift>}{Enter}{/Shift}{/Control}');
  await waitFor(() => {
    expect(save.mock.calls).toEqual([[false], [true]]);
  });
  expect(screen.queryByRole('alert')).toBeNull();
  toasts.set([]);
});

it('focuses a field with unresolved text instead of saving without it', async () => {
  const save = vi.fn();
  await renderWithProviders(<NoteForm save={save} leftOpen />);
  await userEvent.click(screen.getByRole('button', { name: 'Save' }));
  await waitFor(() => {
    expect(screen.getByLabelText('Person')).toHaveFocus();
  });
  expect(save).not.toHaveBeenCalled();
});

it('does not save while it is disabled', async () => {
  const save = vi.fn();
  await renderWithProviders(<NoteForm save={save} disabled />);
  fireEvent.submit(screen.getByRole('form'));
  expect(save).not.toHaveBeenCalled();
});

function TagsForm({ addTags }: { addTags: (tags: string[]) => void }) {
  return (
    <Form form={useForm(() => {})} submitLabel="Save">
      <TagsInput aria-label="Tags" onChange={addTags} />
    </Form>
  );
}

it('keeps a tag that is still being typed when Ctrl+Enter submits', async () => {
  const addTags = vi.fn<(tags: string[]) => void>();
  await renderWithProviders(<TagsForm addTags={addTags} />);
  await userEvent.tab();
  await userEvent.keyboard('urgent{Control>}{Enter}{/Control}');
  expect(addTags).toHaveBeenCalledExactlyOnceWith(['urgent']);
});

it.each([false, true])('warns before Escape discards text (kept as a draft: %s)', async (isKept) => {
  const close = vi.fn();
  await renderWithProviders(
    <Dialog opened title="Note" onClose={close}>
      <NoteForm save={vi.fn()} />
    </Dialog>,
  );
  await userEvent.type(await screen.findByLabelText('Text'), 'Toner');
  if (isKept) localDrafts.set('note', { at: 1, sequence: 0, value: { text: 'Toner' } });
  else await userEvent.keyboard('{Escape}');
  expect(screen.queryByText(/Press Escape again/) === null).toBe(isKept);
  expect(close).not.toHaveBeenCalled();
  await userEvent.keyboard('{Escape}');
  expect(close).toHaveBeenCalledOnce();
});
