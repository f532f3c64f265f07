import 'fake-indexeddb/auto';
import { fireEvent, screen, waitFor } from '@testing-library/react';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { renderWithProviders } from '@test/world';
import { clearDatabase, stored } from '../../database';
import { StatusScreen } from './StatusScreen';
import { useJobs } from './useJobs';

const next = [{ to: 'resolved', label: 'Resolve', required: ['own_fix'], optional: ['own_risk'] }];
const job = {
  id: 'j',
  kind: 'incident',
  title: 'Jam',
  status: 'new',
  fields: [],
  visits: [],
  visit: null,
  statuses: [{ key: 'new', label: 'New', phase: 'open', next }],
};
const incident = {
  own_fix: { name: 'own_fix', label: 'Fix', type: 'text', required: true },
  own_risk: {
    name: 'own_risk',
    label: 'Risk',
    type: 'text',
    required: true,
    shownWhen: [{ field: 'own_fix', values: ['tape'] }],
  },
};
const Screens = () => useJobs().map((shown) => <StatusScreen key={shown.id} job={shown} />);

// Test files share the database, and others leave actions in it.
beforeEach(clearDatabase);

afterEach(async () => {
  await clearDatabase();
  stored.set({ actions: [], datasets: [] });
});

it('requires a custom field once another value of the form shows it', async () => {
  stored.set({
    actions: [],
    datasets: [{ name: 'jobs', version: '1', data: { jobs: [job], formFields: { incident } } }],
  });
  await renderWithProviders(<Screens />);
  fireEvent.click(await screen.findByRole('button', { name: 'Resolve' }));
  expect(screen.queryByLabelText(/Risk/)).toBeNull();
  fireEvent.change(screen.getByLabelText(/Fix/), { target: { value: 'tape' } });
  const risk = await screen.findByLabelText(/Risk/);
  expect(screen.getByRole('button', { name: 'Change status' })).toBeDisabled();
  fireEvent.change(risk, { target: { value: 'Low' } });
  fireEvent.submit(risk);
  await waitFor(() =>
    expect(stored.get().actions).toMatchObject([{ input: { with: { own_fix: 'tape', own_risk: 'Low' } } }]),
  );
});
