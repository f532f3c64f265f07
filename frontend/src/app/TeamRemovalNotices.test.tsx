import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { makeTicket, mockApi, renderWithProviders } from '@test/world';
import { ApiError } from '@/bridge/http';
import { RestrictedScreen } from '@/records/restriction/RestrictedScreen';
import { readDraft } from '@/state/drafts';
import { fetchDrafts } from '@/state/draftSync';
import { TeamRemovalNotices } from './TeamRemovalNotices';

it.each([true, false])('tells a former member until they dismiss it (unsynced edits: %s)', async (handedOver) => {
  let removals = [{ team: { id: 't-hr', title: 'HR', kind: 'team' }, reason: 'left', handedOver }];
  const requests = mockApi({
    'GET /drafts': { drafts: [] },
    'GET /team-removals': () => ({ removals }),
    'POST /team-removals/dismiss': () => {
      removals = [];
      return {};
    },
  });
  await renderWithProviders(<TeamRemovalNotices />);
  const notice = await screen.findByRole('region');
  expect(notice).toHaveTextContent('You are no longer a member of HR');
  expect(notice.textContent.includes('handed over to the team')).toBe(handedOver);
  await userEvent.click(screen.getByRole('button'));
  await waitFor(() => {
    expect(notice).not.toBeInTheDocument();
  });
  expect(requests.find(({ method }) => method === 'POST')?.body).toEqual({ team: 't-hr' });
});

it('stops showing the drafts that were erased with the records', async () => {
  const ticket = makeTicket();
  const key = `${ticket.id}/note`;
  let drafts = [{ key, at: '2026-03-02T09:00:00Z', value: 'About the dismissal' }];
  let removals: object[] = [];
  mockApi({ 'GET /drafts': () => ({ drafts }), 'GET /team-removals': () => ({ removals }) });
  await fetchDrafts();
  const { client } = await renderWithProviders(
    <>
      <TeamRemovalNotices />
      <RestrictedScreen error={new ApiError('It is restricted.', 'restricted', 403, [], ticket)} />
    </>,
  );
  const draft = await screen.findByDisplayValue('About the dismissal');
  drafts = [];
  removals = [{ team: { id: 't-hr', title: 'HR', kind: 'team' }, reason: 'left', handedOver: false }];
  await client.invalidateQueries();
  await waitFor(() => {
    expect(draft).not.toBeInTheDocument();
  });
  expect(readDraft(key)).toBeUndefined();
});
