import { fireEvent, screen, waitFor } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import { mockApi, renderWithProviders } from '@test/world';
import type { RecordDetail } from '@/bridge/api.gen';
import { InspectionForm } from './InspectionForm';

const permit = { name: 'own_permit', label: 'Permit', type: 'text', rule: 'register', value: null, seen: [] };
const record = { id: 'i', kind: 'inspection', fields: [permit], incomplete: [permit.name] } as unknown as RecordDetail;

it('finishes only with a confirmed meter reading and the required field', async () => {
  const submitted = vi.fn((request: { body: unknown }) => request.body);
  const edits = { save: vi.fn(() => Promise.resolve(true)), setField: vi.fn(), resolveConflict: vi.fn() };
  mockApi({
    'GET /records/i/attachments': { attachments: [] },
    'GET /inspections/i/meter': { last: { reading: 5000, maxIncrease: 1000 } },
    'POST /inspections/i/results': submitted,
  });
  await renderWithProviders(
    <InspectionForm record={record} edits={edits} items={[{ key: 'meter', label: 'Meter reading', type: 'meter' }]} />,
  );
  const finish = () => fireEvent.click(screen.getByRole('button', { name: 'Finish inspection' }));
  await screen.findByText('Last reading: 5000');
  fireEvent.change(screen.getByLabelText('Meter reading'), { target: { value: '55000' } });
  fireEvent.blur(screen.getByLabelText('Meter reading'));
  fireEvent.click(screen.getByLabelText('The meter reading is correct'));
  finish();
  await screen.findByText('Answer this item.');
  await waitFor(() => expect(screen.getByRole('button', { name: 'Finish inspection' })).toBeEnabled());
  expect(submitted).not.toHaveBeenCalled();
  fireEvent.change(screen.getByLabelText(/Permit/), { target: { value: 'P-7' } });
  finish();
  await waitFor(() => expect(submitted).toHaveBeenCalledOnce());
  expect(edits.save.mock.calls).toMatchObject([['edit', [{ field: 'own_permit', value: 'P-7' }], { final: true }]]);
  expect(submitted.mock.calls[0]?.[0].body).toMatchObject({ answers: { meter: { value: '55000' } } });
});
