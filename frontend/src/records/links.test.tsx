import { fireEvent, render, screen } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { rowClickTarget, RowLink } from './links';

const seen: (string | null)[] = [];
const press = (event: React.MouseEvent) => {
  seen.push(rowClickTarget(event));
};
const row = () => (
  // In the app, the grid around the row handles the keyboard.
  // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-static-element-interactions
  <div onClick={press} onAuxClick={press}>
    <input type="checkbox" aria-label="choose" />
    <RowLink record={{ id: 'x', kind: 'incident' }} className="">
      VPN
    </RowLink>
    <span>New</span>
  </div>
);

afterEach(() => {
  vi.restoreAllMocks();
  seen.length = 0;
});

it("opens a record from anywhere in its row except the row's controls", () => {
  render(row());
  fireEvent.click(screen.getByText('New'));
  fireEvent.click(screen.getByText('New'), { ctrlKey: true });
  fireEvent(screen.getByText('New'), new MouseEvent('auxclick', { button: 1, bubbles: true }));
  fireEvent.click(screen.getByRole('link'));
  expect(seen).toEqual(['here', 'tab', 'tab', 'here']);
  seen.length = 0;
  fireEvent.click(screen.getByRole('checkbox'));
  fireEvent.click(screen.getByText('New'), { shiftKey: true });
  expect(seen).toEqual([null, null]);
});

it('leaves Ctrl+click on a link to the browser and ignores text selection', () => {
  render(row());
  expect(fireEvent.click(screen.getByRole('link'), { ctrlKey: true })).toBe(true);
  vi.spyOn(window, 'getSelection').mockReturnValue({ toString: () => 'Ne' } as Selection);
  fireEvent.click(screen.getByText('New'));
  expect(seen).toEqual([null, null]);
});
