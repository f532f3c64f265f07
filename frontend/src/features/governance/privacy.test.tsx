import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, vi } from 'vitest';
import { governanceApi } from '@/bridge/governance';
import { mockApi, renderWithProviders } from '@test/world';
import { PrivacyScreen } from './Privacy';
import { PrivacyTaskPanel } from './PrivacyTaskPanel';

const nothing = { names: [], places: [], total: 0, unread: 0, mayRemove: true, coverage: '' };
const record = { id: 'r1', kind: 'incident', title: 'Old' };

it('sends the teams a name that is entered after the search', async () => {
  mockApi({ 'GET /personal-data': nothing });
  const open = vi.spyOn(governanceApi, 'openPrivacyRequest').mockResolvedValue(record);
  await renderWithProviders(<PrivacyScreen params={{}} search={{ person: 'p1' }} setSearch={vi.fn()} />);
  await userEvent.click(await screen.findByRole('button', { name: 'Find' }));
  const ask = await screen.findByRole('button', { name: 'Ask the teams to erase' });
  await userEvent.type(screen.getByLabelText(/Other search terms/), 'Ivo');
  await userEvent.click(ask);
  await waitFor(() => {
    expect(open).toHaveBeenCalledWith({ type: 'erasure', person: 'p1', also: ['Ivo'] }, 'en');
  });
});

it('mentions no person in a retention task', async () => {
  const places = [{ record, field: 'title', label: 'Title', how: 'expired', text: 'Old', removable: true }];
  mockApi({
    'GET /privacy-status/r1': { sentence: '', actionable: true },
    'GET /privacy-tasks/r1/matches': { ...nothing, places, total: 1 },
  });
  await renderWithProviders(<PrivacyTaskPanel record={record} />);
  await screen.findByLabelText('Select all expired texts and files');
  expect(screen.queryByRole('button', { name: 'Export personal data' })).toBeNull();
});

it('says what an erasure has left, and searches again with the names from before', async () => {
  const place = { record, field: 'title', label: 'Title', how: 'named', text: 'Ask Ivo', removable: true };
  const link = { ...place, field: 'caller', how: 'linked', text: 'Ivo', removable: false, kept: 'This link stays.' };
  mockApi({
    'GET /sync': { waiting: 0 },
    'POST /removals': { removed: 1, left: [{ record, field: 'notes', label: 'Notes', why: 'Not committed yet.' }] },
  });
  const find = vi
    .spyOn(governanceApi, 'findPersonalData')
    .mockResolvedValueOnce({ ...nothing, names: ['Ivo'], places: [{ ...place, how: 'named' }], total: 1 })
    .mockResolvedValue({ ...nothing, names: ['Ivo'], places: [{ ...link, how: 'linked' }], total: 1 });
  await renderWithProviders(<PrivacyScreen params={{}} search={{ person: 'p1' }} setSearch={vi.fn()} />);
  await userEvent.click(await screen.findByRole('button', { name: 'Find' }));
  await userEvent.click(await screen.findByLabelText('Select everything by or about this person'));
  await userEvent.click(screen.getByRole('button', { name: 'Erase permanently' }));
  const confirmation = await screen.findByRole('group', { name: /cannot be undone/ });
  await userEvent.click(within(confirmation).getByRole('button', { name: 'Erase permanently' }));
  await screen.findByText('This link stays.');
  expect(screen.getByText('Texts and files that were not erased: 1.')).toBeDefined();
  expect(screen.getByText('Not committed yet.')).toBeDefined();
  expect(find).toHaveBeenLastCalledWith('p1', ['Ivo'], 'en');
});
