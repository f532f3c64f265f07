import { screen, waitFor } from '@testing-library/react';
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
