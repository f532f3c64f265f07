import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { renderWithProviders } from '@test/world';
import { ButtonTooltip } from './ButtonTooltip';

it('shows the label while the pointer is on the button, and hides it on Escape', async () => {
  await renderWithProviders(
    <ButtonTooltip label="Merge into">
      <button type="button" aria-label="Merge" />
    </ButtonTooltip>,
  );
  const button = screen.getByRole('button');
  await userEvent.hover(button);
  await screen.findByText('Merge into');
  await userEvent.unhover(button);
  expect(screen.queryByText('Merge into')).toBeNull();
  await userEvent.hover(button);
  await screen.findByText('Merge into');
  await userEvent.keyboard('{Escape}');
  await waitFor(() => {
    expect(screen.queryByText('Merge into')).toBeNull();
  });
});
