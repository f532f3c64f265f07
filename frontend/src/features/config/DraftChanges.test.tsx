import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { errorResponse, mockApi, renderWithProviders } from '@test/world';
import type { ConfigStatus } from '@/bridge/api.gen';
import { DraftChanges } from './DraftChanges';

afterEach(() => {
  vi.unstubAllGlobals();
});

it('publishes other people’s changes only through a button of its own', async () => {
  const warning = 'The draft also has changes by other people: automation/fast.yaml (Ben).';
  mockApi({
    'GET /me': { person: { id: 'ada' }, may: { 'config.publish': true } },
    'GET /config/diff': { files: [] },
    'GET /config/removals': { statuses: [], fields: [] },
    'POST /config/publish': ({ body }: { body: unknown }) =>
      JSON.stringify(body).includes('acceptOthers')
        ? { state: 'published' }
        : errorResponse(409, 'shared_draft', warning),
  });
  const state = { commit: 'a', draft: { changed: 1 }, problems: [], notices: [], files: [] } as unknown as ConfigStatus;
  const setOutcome = vi.fn<() => void>();
  await renderWithProviders(
    <DraftChanges state={state} outcome={null} setOutcome={setOutcome} open={() => {}} openOverview={() => {}} />,
  );
  await userEvent.type(await screen.findByRole('textbox'), 'Unrelated');
  await userEvent.click(screen.getByRole('button', { name: 'Publish to everyone' }));
  expect(await screen.findByText(warning)).toBeVisible();
  await userEvent.click(screen.getByRole('button', { name: 'Publish to everyone' }));
  expect(setOutcome).not.toHaveBeenCalled();
  await userEvent.click(screen.getByRole('button', { name: 'Publish with their changes' }));
  await vi.waitFor(() => {
    expect(setOutcome).toHaveBeenCalledExactlyOnceWith({ state: 'published' });
  });
});
