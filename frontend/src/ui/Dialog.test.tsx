import { fireEvent, screen, waitFor } from '@testing-library/react';
import { useState } from 'react';
import { flushSync } from 'react-dom';
import { expect, it, vi } from 'vitest';
import { renderWithProviders } from '@test/world';
import { handleKey, useShortcuts } from '@/state/shortcuts';
import { Dialog } from './Dialog';
import { FormDialog, useForm } from './Form';

it('focuses its first field instead of its close button', async () => {
  await renderWithProviders(
    <Dialog opened onClose={() => {}} title="Back up">
      <p>Where to?</p>
      <input type="file" style={{ display: 'none' }} />
      <input aria-label="File" />
      <button type="button">Go</button>
    </Dialog>,
  );
  await waitFor(() => {
    expect(screen.getByRole('textbox', { name: 'File' })).toHaveFocus();
  });
});

it('receives no more keys once it is closed', async () => {
  const Tag = () => {
    const [opened, setOpened] = useState(true);
    return (
      <Dialog opened={opened} onClose={() => {}} title="Tag">
        <input
          aria-label="Tag"
          onKeyDown={() => {
            setOpened(false);
          }}
        />
      </Dialog>
    );
  };
  await renderWithProviders(<Tag />);
  const box = await screen.findByRole('textbox', { name: 'Tag' });
  await waitFor(() => {
    expect(box).toHaveFocus();
  });
  fireEvent.keyDown(box, { key: 'Enter' });
  expect(box).not.toHaveFocus();
});

it('keeps Escape from the page when it has lost the focus', async () => {
  const back = vi.fn();
  const Page = () => {
    const [opened, setOpened] = useState(true);
    useShortcuts([{ keys: 'Escape', label: 'Back', group: 'everywhere', run: back }]);
    // A browser renders between two listeners of one key.
    const close = () => {
      flushSync(() => {
        setOpened(false);
      });
    };
    return <Dialog opened={opened} onClose={close} title="Add item" />;
  };
  await renderWithProviders(<Page />);
  await screen.findByRole('dialog');
  window.addEventListener('keydown', handleKey);
  fireEvent.keyDown(document.body, { key: 'Escape' });
  window.removeEventListener('keydown', handleKey);
  expect(screen.queryByRole('dialog')).toBeNull();
  expect(back).not.toHaveBeenCalled();
});

it('returns the focus to the submit button after a refusal', async () => {
  const Refused = () => {
    const save = async () => {
      await Promise.resolve();
      // A browser takes the focus from a disabled button.
      const other = screen.getByRole('textbox');
      other.focus();
      other.blur();
      throw new Error('Refused');
    };
    const form = useForm(save, { inlineError: true });
    return (
      <FormDialog title="Add item" form={form} submitLabel="Create" onClose={() => {}}>
        <input aria-label="Limit" />
      </FormDialog>
    );
  };
  await renderWithProviders(<Refused />);
  await waitFor(() => {
    expect(screen.getByRole('textbox')).toHaveFocus();
  });
  const button = screen.getByRole('button', { name: 'Create' });
  button.focus();
  fireEvent.click(button);
  await screen.findByRole('alert');
  await waitFor(() => {
    expect(button).toHaveFocus();
  });
});
