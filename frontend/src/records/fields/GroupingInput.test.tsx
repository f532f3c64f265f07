import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, vi } from 'vitest';
import { mockApi, renderWithProviders } from '@test/world';
import { FieldInput } from './FieldInput';
import type { FieldSpec } from './spec';

it("edits a report's grouping by its label and stores the key", async () => {
  mockApi({ 'GET /reports': { figures: [{ name: 'created', fields: [{ key: 'caller', label: 'Requester' }] }] } });
  const spec: FieldSpec = {
    name: 'figure_by',
    label: 'Grouped by',
    type: 'text',
    rule: 'register',
    choices: [],
    target: '',
    required: false,
  };
  const onChange = vi.fn<(value: unknown) => void>();
  await renderWithProviders(<FieldInput spec={spec} value="time" onChange={onChange} />);
  expect(screen.getByRole('combobox')).toHaveValue('Time');
  await userEvent.click(screen.getByRole('combobox'));
  await userEvent.click(await screen.findByRole('option', { name: 'Requester', hidden: true }));
  expect(onChange.mock.lastCall?.[0]).toBe('caller');
});
