import { screen } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import { renderWithProviders } from '@test/world';
import { PinInput } from './PinInput';

it('leaves a gap between the label and the field', async () => {
  await renderWithProviders(<PinInput label="PIN" value="" onChange={vi.fn()} />);
  expect((await screen.findByText('PIN')).style.marginBottom).toContain('0.25rem');
});
