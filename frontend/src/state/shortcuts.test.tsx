import { fireEvent, render } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import { handleKey, useShortcuts } from './shortcuts';

function Screen({ run }: { run: () => void }) {
  useShortcuts([{ keys: '/', label: 'filter', group: 'list', run }]);
  return null;
}

function Around({ palette, filter }: { palette: () => void; filter: () => void }) {
  useShortcuts([{ keys: '/', label: 'search', group: 'everywhere', run: palette }], true);
  return <Screen run={filter} />;
}

it('gives the screen priority over the frame, even if both mount together', () => {
  const [palette, filter] = [vi.fn(), vi.fn()];
  window.addEventListener('keydown', handleKey);
  render(<Around palette={palette} filter={filter} />);
  fireEvent.keyDown(document.body, { key: '/' });
  window.removeEventListener('keydown', handleKey);
  expect(filter).toHaveBeenCalledOnce();
  expect(palette).not.toHaveBeenCalled();
});

it('undoes from an empty field, but leaves native undo to a field with typed text', () => {
  const undo = vi.fn();
  const Box = () => {
    useShortcuts([{ keys: 'mod+z', label: 'undo', group: 'everywhere', run: undo }]);
    return <textarea aria-label="reply" />;
  };
  window.addEventListener('keydown', handleKey);
  const box = render(<Box />).getByLabelText('reply');
  fireEvent.keyDown(box, { key: 'z', ctrlKey: true });
  expect(undo).toHaveBeenCalledOnce();
  fireEvent.input(box, { target: { value: 'Hello' } });
  fireEvent.keyDown(box, { key: 'z', ctrlKey: true });
  fireEvent.input(box, { target: { value: '' } });
  fireEvent.keyDown(box, { key: 'z', ctrlKey: true });
  expect(undo).toHaveBeenCalledOnce();
  window.removeEventListener('keydown', handleKey);
});
