import 'fake-indexeddb/auto';
import { fireEvent, screen, waitFor } from '@testing-library/react';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { Route, Router } from 'wouter';
import { memoryLocation } from 'wouter/memory-location';
import { renderWithProviders } from '@test/world';
import { clearDatabase, stored } from '../../database';
import { drafts } from '../../drafts';
import { AssetInspections } from '../../ui/InspectionRows';
import { InspectionScreen } from './InspectionScreen';

const first = {
  id: 'i',
  title: 'Service',
  plan: 'p',
  asset: 'a',
  due: '2020-02-01',
  lastInspected: '2020-01-01T12:00:00Z',
  meter: { reading: 5000, maxIncrease: 1000 },
  missing: ['own_permit'],
};
const data = {
  inspections: [first, { ...first, id: 'next', due: '2999-01-01' }],
  forms: { p: { instructionsHtml: '', items: [{ key: 'meter', label: 'Meter reading', type: 'meter' }] } },
  fields: [{ name: 'own_permit', label: 'Permit', type: 'text', required: true }],
};

beforeEach(async () => {
  await clearDatabase();
  stored.set({ actions: [], datasets: [{ name: 'inspections', version: '1', data }] });
});
afterEach(async () => {
  await clearDatabase();
  stored.set({ actions: [], datasets: [] });
  drafts.set([]);
});

it('asks about a low meter reading and for a required field, and then shows the asset as inspected', async () => {
  await renderWithProviders(
    <Router hook={memoryLocation({ path: '/inspections/i' }).hook}>
      <Route path="/inspections/:id" component={InspectionScreen} />
      <Route path="/inspections">
        <AssetInspections asset="a" />
      </Route>
    </Router>,
  );
  const meter = await screen.findByLabelText('Meter reading');
  expect(meter).toHaveAccessibleDescription(/Last reading: 5000/);
  expect(screen.getByText(/Last inspected .*2020/)).toBeVisible();
  fireEvent.change(meter, { target: { value: '450' } });
  expect(meter).toBeValid();
  fireEvent.blur(meter);
  expect(meter).toHaveAccessibleDescription(/lower than the last reading/);
  fireEvent.click(screen.getByLabelText('The meter reading is correct'));
  fireEvent.click(screen.getByRole('button', { name: 'Finish inspection' }));
  await screen.findByText('Answer this item.');
  fireEvent.change(screen.getByLabelText(/Permit/), { target: { value: 'P-7' } });
  fireEvent.click(screen.getByRole('button', { name: 'Finish inspection' }));
  await waitFor(() => expect(screen.getByRole('link', { name: /Inspected today/ })).toBeVisible());
  expect(stored.get().actions).toMatchObject([
    { input: { answers: { meter: { value: '450' } }, fields: { own_permit: 'P-7' } } },
  ]);
});
