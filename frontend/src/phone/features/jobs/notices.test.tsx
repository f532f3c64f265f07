import 'fake-indexeddb/auto';
import { fireEvent, screen, waitFor } from '@testing-library/react';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { renderWithProviders } from '@test/world';
import { clearDatabase, stored } from '../../database';
import { DoubleWork } from './DoubleWork';
import { Incomplete } from './Incomplete';
import { useJobs } from './useJobs';

const job = { id: 'j', kind: 'incident', title: 'Jam', fields: [], incomplete: [{ name: 'meter', editable: true }] };
const data = {
  jobs: [job],
  formFields: { incident: { meter: { name: 'meter', label: 'Meter', type: 'integer' } } },
  doubleWork: [
    { id: 'a', sentence: 'Booked twice.', records: [job] },
    { id: 'b', sentence: 'Used twice.', records: [{ id: 's', title: 'Toner' }] },
  ],
};
const IncompleteJobs = () => useJobs().map((shown) => <Incomplete key={shown.id} job={shown} />);

beforeEach(async () => {
  await clearDatabase();
  stored.set({ actions: [], datasets: [{ name: 'jobs', version: '1', data }] });
});
afterEach(async () => {
  await clearDatabase();
  stored.set({ actions: [], datasets: [] });
});

it.each([
  [undefined, 2],
  ['j', 1],
])('shows the duplicate work of the job %s', async (id, count) => {
  await renderWithProviders(<DoubleWork job={id} />);
  expect(await screen.findAllByText('Duplicate work')).toHaveLength(count);
});

it('asks for a missing value until it is in the outbox', async () => {
  await renderWithProviders(<IncompleteJobs />);
  const input = await screen.findByLabelText(/Meter/);
  fireEvent.change(input, { target: { value: '47' } });
  fireEvent.submit(input);
  await waitFor(() => expect(screen.queryByText('Incomplete')).toBeNull());
  expect(stored.get().actions).toMatchObject([{ name: 'set', record: 'j', input: { field: 'meter', value: 47 } }]);
});
