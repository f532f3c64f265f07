import { fireEvent, screen, waitFor } from '@testing-library/react';
import { useState } from 'react';
import { expect, it } from 'vitest';
import { renderWithProviders } from '@test/world';
import { Dialog } from './Dialog';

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
