import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { mockApi, renderWithProviders } from '@test/world';
import { TeamRemovalNotices } from './TeamRemovalNotices';

it.each([true, false])('tells a former member until they dismiss it (unsynced edits: %s)', async (handedOver) => {
  let removals = [{ team: { id: 't-hr', title: 'HR', kind: 'team' }, reason: 'left', handedOver }];
  const requests = mockApi({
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
