import { fireEvent, screen } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import { renderWithProviders } from '@test/world';
import { FieldInput } from './FieldInput';
import type { FieldSpec } from './spec';

it.each([
  ['upper_limit', 'text', '1.2340', '1.2340'],
  ['upper_limit', 'text', '1234', '1234'],
  ['meter_reading', 'integer', '1234', 1234],
] as const)('lets the person choose what 1,234 means in %s', async (name, type, choice, value) => {
  const spec: FieldSpec = { name, type, label: 'Number', rule: 'register', choices: [], target: '', required: false };
  const onChange = vi.fn();
  await renderWithProviders(<FieldInput spec={spec} value={null} onChange={onChange} />);
  const input = await screen.findByLabelText('Number');
  fireEvent.change(input, { target: { value: '1,234' } });
  expect(onChange).toHaveBeenLastCalledWith(null);
  expect(input).toBeInvalid();
  fireEvent.click(screen.getByRole('button', { name: choice }));
  expect(onChange).toHaveBeenLastCalledWith(value);
  expect(screen.getByText(`Read as ${choice}`)).toBeVisible();
});
