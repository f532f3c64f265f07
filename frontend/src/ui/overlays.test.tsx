import { MantineProvider, Menu, Popover } from '@mantine/core';
import { act, fireEvent, render, screen } from '@testing-library/react';
import { type ReactNode, useState } from 'react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Dialog } from './Dialog';
import { theme } from './theme';

// A quick second key arrives before any timer or animation frame, so none runs unless a test says so.
beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

/** Renders without Mantine's test environment, which would skip transitions and portals, and clicks the button "Open". */
async function open(overlay: ReactNode): Promise<HTMLElement> {
  render(<MantineProvider theme={theme}>{overlay}</MantineProvider>);
  const button = screen.getByText('Open');
  button.focus();
  fireEvent.click(button);
  await Promise.resolve();
  return button;
}

const runTimers = () => act(() => vi.advanceTimersByTimeAsync(500));

function Form() {
  const [opened, setOpened] = useState(false);
  return (
    <>
      <button
        type="button"
        onClick={() => {
          setOpened(true);
        }}
      >
        Open
      </button>
      <Dialog
        opened={opened}
        onClose={() => {
          setOpened(false);
        }}
        title="Resolve"
      >
        <input aria-label="Code" />
        <input aria-label="Notes" />
      </Dialog>
    </>
  );
}

it('focuses a dialog before the next key can arrive', async () => {
  await open(<Form />);
  expect(screen.getByLabelText('Code')).toHaveFocus();
});

it('leaves the focus where a quick Tab has moved it', async () => {
  await open(<Form />);
  screen.getByLabelText('Notes').focus();
  await runTimers();
  expect(screen.getByLabelText('Notes')).toHaveFocus();
});

it('removes a dialog at once and returns the focus to its opener', async () => {
  const button = await open(<Form />);
  fireEvent.keyDown(screen.getByLabelText('Code'), { key: 'Escape' });
  expect(screen.queryByLabelText('Code')).toBeNull();
  await runTimers();
  expect(button).toHaveFocus();
});

it('focuses the first enabled item of a menu before the next key can arrive', async () => {
  await open(
    <Menu>
      <Menu.Target>
        <button type="button">Open</button>
      </Menu.Target>
      <Menu.Dropdown>
        <Menu.Item disabled>Close</Menu.Item>
        <Menu.Item>Reopen</Menu.Item>
      </Menu.Dropdown>
    </Menu>,
  );
  expect(screen.getByText('Reopen').closest('button')).toHaveFocus();
});

it('focuses a popover before the next key can arrive', async () => {
  await open(
    <Popover trapFocus>
      <Popover.Target>
        <button type="button">Open</button>
      </Popover.Target>
      <Popover.Dropdown>
        <input aria-label="Filter" />
      </Popover.Dropdown>
    </Popover>,
  );
  expect(screen.getByLabelText('Filter')).toHaveFocus();
});

/** A menu whose item opens a dialog, whose button opens a second dialog. */
function Layers() {
  const [depth, setDepth] = useState(0);
  const show = (next: number) => () => {
    setDepth(next);
  };
  return (
    <>
      <Menu>
        <Menu.Target>
          <button type="button">Open</button>
        </Menu.Target>
        <Menu.Dropdown>
          <Menu.Item onClick={show(1)}>Resolve</Menu.Item>
        </Menu.Dropdown>
      </Menu>
      <Dialog opened={depth > 0} onClose={show(0)}>
        <input aria-label="Notes" onClick={show(2)} />
      </Dialog>
      <Dialog opened={depth > 1} onClose={show(1)}>
        <input aria-label="Search" />
      </Dialog>
    </>
  );
}

it('closes one overlay for each Escape, and returns the focus through them to the first opener', async () => {
  const button = await open(<Layers />);
  fireEvent.click(screen.getByText('Resolve'));
  await runTimers();
  const notes = screen.getByLabelText('Notes');
  expect(notes).toHaveFocus();
  fireEvent.click(notes);
  await runTimers();
  fireEvent.keyDown(screen.getByLabelText('Search'), { key: 'Escape' });
  await Promise.resolve();
  expect(screen.queryByLabelText('Search')).toBeNull();
  expect(notes).toHaveFocus();
  fireEvent.keyDown(notes, { key: 'Escape' });
  await runTimers();
  expect(notes).not.toBeInTheDocument();
  expect(button).toHaveFocus();
});
