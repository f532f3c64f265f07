import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { describe, expect, it } from 'vitest';
import { ana, makeField, makeTicket, mia, mockApi, renderWithProviders } from '../../../test/world';
import { NewRestriction } from './NewRestriction';
import { RestrictButton } from './RestrictButton';

const hr = { id: 't-hr', title: 'HR', kind: 'team' };
const meta = { kinds: [{ name: 'incident', fields: [{ name: 'restricted_to', readOnly: false }] }], sites: [] };
const readers = { team: hr, members: [ana, mia], isMember: false };
const restricted = makeTicket({
  restrictedTo: hr,
  fields: [makeField('restricted_to', { type: 'ref', value: hr.id, display: hr.title })],
});

describe('the form of a new record', () => {
  it('shows the default team, its members and what an outsider cannot do', async () => {
    mockApi({
      'GET /meta': meta,
      'GET /restriction': { available: true, default: hr },
      'GET /teams/t-hr/readers': readers,
    });
    await renderWithProviders(<NewRestriction facts={{ kind: 'incident' }} chosen="" onChange={() => undefined} />);
    expect(await screen.findByRole('combobox', { name: 'Restrict to team' })).toHaveValue('HR');
    expect(await screen.findByText('Members: Ana Petrović, Mia Schneider')).toBeVisible();
    expect(screen.getByRole('note')).toHaveTextContent('you cannot attach files');
  });

  it('explains why it offers no team while a node is outdated', async () => {
    mockApi({ 'GET /meta': meta, 'GET /restriction': { available: false } });
    await renderWithProviders(<NewRestriction facts={{ kind: 'incident' }} chosen="" onChange={() => undefined} />);
    await userEvent.click(await screen.findByRole('button', { name: 'Restrict to team' }));
    expect(await screen.findByRole('note')).toHaveTextContent('older version');
    expect(screen.queryByRole('combobox')).toBeNull();
  });
});

describe('the dialog of a restricted record', () => {
  it('lifts the restriction only after that was chosen', async () => {
    const requests = mockApi({
      'GET /restriction': { available: true },
      'GET /teams/t-hr/readers': { ...readers, isMember: true },
      [`POST /records/${restricted.id}/changes`]: restricted,
    });
    await renderWithProviders(<RestrictButton record={restricted} />);
    await userEvent.click(await screen.findByRole('button', { name: 'Change restriction' }));
    expect(await screen.findByRole('button', { name: 'Restrict record' })).toBeDisabled();
    await userEvent.click(screen.getByRole('radio', { name: 'No restriction' }));
    expect(screen.getByRole('note')).toHaveTextContent('its whole history');
    await userEvent.click(screen.getByRole('button', { name: 'Lift restriction' }));
    await waitFor(() => {
      expect(requests.find(({ method }) => method === 'POST')?.body).toMatchObject({
        changes: [{ op: 'set', field: 'restricted_to', value: null, seen: ['seen-restricted_to'] }],
      });
    });
  });
});
