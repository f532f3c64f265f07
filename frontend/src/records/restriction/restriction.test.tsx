import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { describe, expect, it } from 'vitest';
import { ana, makeField, makeRecord, makeTicket, mia, mockApi, renderWithProviders } from '../../../test/world';
import { useRecordEdits } from '@/state/edits';
import { CategoryProperty } from './CategoryProperty';
import { FewReadersNotice } from './FewReadersNotice';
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
      'GET /restriction': { default: hr },
      'GET /teams/t-hr/readers': readers,
    });
    await renderWithProviders(<NewRestriction facts={{ kind: 'incident' }} chosen="" onChange={() => undefined} />);
    expect(await screen.findByRole('combobox', { name: 'Restrict to team' })).toHaveValue('HR');
    expect(await screen.findByText('Members: Ana Petrović, Mia Schneider')).toBeVisible();
    expect(screen.getByRole('note')).toHaveTextContent('you cannot attach files');
  });

  it('warns a member who shares the computer with an outsider', async () => {
    mockApi({
      'GET /meta': meta,
      'GET /restriction': { default: hr },
      'GET /teams/t-hr/readers': { team: hr, members: [ana], isMember: true, outsiders: [mia] },
    });
    await renderWithProviders(<NewRestriction facts={{ kind: 'incident' }} chosen="" onChange={() => undefined} />);
    expect(await screen.findByRole('note')).toHaveTextContent(
      'You share this computer with Mia Schneider, who is not a member',
    );
  });

  it('says that a default team without members reads the record later', async () => {
    mockApi({
      'GET /meta': meta,
      'GET /restriction': { default: hr },
      'GET /teams/t-hr/readers': { ...readers, members: [] },
    });
    await renderWithProviders(<NewRestriction facts={{ kind: 'incident' }} chosen="" onChange={() => undefined} />);
    expect(await screen.findByRole('note')).toHaveTextContent('until the team has a member');
  });
});

describe('the dialog of a restricted record', () => {
  it('explains the restriction of a whole type and offers no change', async () => {
    mockApi({ 'GET /restriction': { default: hr } });
    await renderWithProviders(<RestrictButton record={restricted} />);
    await userEvent.click(await screen.findByRole('button', { name: 'Change restriction' }));
    expect(await screen.findByText(/restricts all records of this type to HR/)).toBeInTheDocument();
    expect(screen.queryByRole('radio')).toBeNull();
    expect(screen.queryByRole('button', { name: 'Restrict record' })).toBeNull();
  });

  it('lifts the restriction only after that was chosen', async () => {
    const requests = mockApi({
      'GET /restriction': {},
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

describe('the category of an unrestricted ticket', () => {
  const field = makeField('category', { type: 'choice' });
  const ticket = makeTicket({}, [field]);
  const choices = [{ key: 'security', label: 'Security' }];

  function Category() {
    return <CategoryProperty record={ticket} field={field} edits={useRecordEdits(ticket.id)} />;
  }

  /** Chooses the category Security, and returns a function that lists the edits that were sent. */
  async function chooseSecurity(options: object) {
    const requests = mockApi({
      'GET /meta': { kinds: [{ name: 'incident', fields: [{ ...field, choices }] }], sites: [] },
      'GET /restriction': options,
      'GET /teams/t-hr/readers': readers,
      [`POST /records/${ticket.id}/changes`]: ticket,
    });
    await renderWithProviders(<Category />);
    await userEvent.click(await screen.findByRole('button', { name: /Category/ }));
    await userEvent.click(await screen.findByRole('option', { name: 'Security', hidden: true }));
    return () => requests.filter(({ method }) => method === 'POST').map(({ body }) => body);
  }
  const saved = [{ changes: [{ op: 'set', field: 'category', value: 'security' }] }];

  it('is saved at once if it restricts nothing', async () => {
    const sent = await chooseSecurity({});
    await waitFor(() => {
      expect(sent()).toMatchObject(saved);
    });
    expect(screen.queryByRole('dialog')).toBeNull();
  });

  it('is saved only after a confirmation if it restricts the ticket', async () => {
    const sent = await chooseSecurity({ default: hr });
    expect(await screen.findByRole('note')).toHaveTextContent('You lose access');
    expect(sent()).toEqual([]);
    await userEvent.click(screen.getByRole('button', { name: 'Change category and restrict' }));
    await waitFor(() => {
      expect(sent()).toMatchObject(saved);
    });
  });

  it('is not saved if the user cancels', async () => {
    const sent = await chooseSecurity({ default: hr });
    await userEvent.click(await screen.findByRole('button', { name: 'Cancel' }));
    expect(screen.queryByRole('dialog')).toBeNull();
    expect(sent()).toEqual([]);
  });
});

describe('the page of a team with restricted records', () => {
  const team = makeRecord([makeField('holds_restricted', { type: 'flag', value: true })], { id: hr.id, kind: 'team' });

  it.each([
    { members: [ana], warning: 'Ana Petrović is the only active member' },
    { members: [], warning: 'Nobody can read its restricted records' },
  ])('warns: $warning', async ({ members, warning }) => {
    mockApi({ 'GET /teams/t-hr/readers': { ...readers, members } });
    await renderWithProviders(<FewReadersNotice team={team} />);
    expect(await screen.findByRole('note')).toHaveTextContent(warning);
  });
});
