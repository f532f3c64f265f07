import { Menu } from '@mantine/core';
import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { renderWithProviders } from '@test/world';
import { DropdownMenu } from './dropdowns';

async function openMenu() {
  await renderWithProviders(
    <DropdownMenu button={<button type="button">Export</button>}>
      <Menu.Dropdown>
        <Menu.Item>CSV</Menu.Item>
      </Menu.Dropdown>
    </DropdownMenu>,
  );
  const button = screen.getByRole('button', { name: 'Export', expanded: false });
  await userEvent.click(button);
  return button;
}

it('moves the focus into the menu at the first click, and back to the same button', async () => {
  const button = await openMenu();
  expect(button).toHaveAttribute('aria-controls', screen.getByRole('menu', { name: 'Export' }).id);
  expect(screen.getByRole('menuitem', { name: 'CSV' })).toHaveFocus();
  await userEvent.keyboard('{Escape}');
  await waitFor(() => {
    expect(button).toHaveFocus();
  });
});

it('closes at a second click on its button', async () => {
  const button = await openMenu();
  await userEvent.click(button);
  expect(button).toHaveAttribute('aria-expanded', 'false');
  expect(screen.queryByRole('menu')).toBeNull();
});
