import { fireEvent, render, screen } from '@testing-library/react';
import { useRef, useState } from 'react';
import { afterEach, expect, it, vi } from 'vitest';
import { handleKey, useShortcuts } from './shortcuts';
import { stopTypeAhead, useTypeAhead } from './typeAhead';

function Field() {
  const [text, setText] = useState('');
  const input = useRef<HTMLInputElement>(null);
  useTypeAhead('palette', input, setText);
  return (
    <input
      ref={input}
      data-type-ahead="palette"
      aria-label="palette"
      value={text}
      onChange={(event) => {
        setText(event.currentTarget.value);
      }}
    />
  );
}

function Page({ rename, open, drawn }: { rename: () => void; open: () => void; drawn: boolean }) {
  useShortcuts([
    { keys: 'mod+k', label: 'palette', group: 'everywhere', run: open, typeAheadField: 'palette' },
    { keys: 'e', label: 'rename', group: 'ticket', run: rename },
  ]);
  return drawn ? <Field /> : null;
}

const press = (...keys: string[]) => {
  for (const key of keys) fireEvent.keyDown(document.body, { key });
};

afterEach(() => {
  stopTypeAhead();
  window.removeEventListener('keydown', handleKey);
});

it('buffers keys for the field that a shortcut opens, and runs no page shortcuts meanwhile', () => {
  const [rename, open] = [vi.fn(), vi.fn()];
  window.addEventListener('keydown', handleKey);
  const shown = render(<Page rename={rename} open={open} drawn={false} />);
  fireEvent.keyDown(document.body, { key: 'k', ctrlKey: true });
  press('r', 'e', 'x', 'Backspace', 'd');
  shown.rerender(<Page rename={rename} open={open} drawn />);
  expect(screen.getByRole('textbox', { name: 'palette' })).toHaveValue('red');
  expect(screen.getByRole('textbox', { name: 'palette' })).toHaveFocus();
  expect(open).toHaveBeenCalledOnce();
  expect(rename).not.toHaveBeenCalled();
  press('e');
  expect(rename).toHaveBeenCalledOnce();
});

it('stops buffering on Escape', () => {
  const rename = vi.fn();
  window.addEventListener('keydown', handleKey);
  render(<Page rename={rename} open={vi.fn()} drawn={false} />);
  fireEvent.keyDown(document.body, { key: 'k', ctrlKey: true });
  press('e', 'Escape', 'e');
  expect(rename).toHaveBeenCalledOnce();
});
