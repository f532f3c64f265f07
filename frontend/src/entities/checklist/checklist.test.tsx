import { waitFor } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { mockApi, renderWithProviders } from '@test/world';
import { readDraft } from '@/state/drafts';
import { ChecklistReminder } from './ChecklistReminder';
import { isNewSite, type SiteFacts, statusOf, steps } from './steps';

afterEach(() => {
  vi.unstubAllGlobals();
});

const bare: SiteFacts = {
  site: 's',
  calendarsEdited: false,
  people: 1,
  hasStaffedTeam: false,
  sites: 1,
  policiesEdited: false,
  portal: { id: 'p', reachable: false },
  hasImported: false,
  desktops: 1,
  mailbox: { id: 'm', works: false },
  liveServices: 0,
  backedUp: false,
};

it('ticks a step from the facts, even if it was skipped', () => {
  const choices = { reminder: 'shown', skipped: ['people', 'backup'], hoursConfirmed: true } as const;
  const statuses = steps.map((step) => statusOf(step, { ...bare, people: 2 }, choices));
  expect(statuses).toEqual(['done', 'open', 'open', 'done', 'open', 'open', 'open', 'open', 'open', 'open', 'skipped']);
});

it('counts a site as new for a month, unless it has tickets from before it existed', () => {
  const now = Date.parse('2026-05-20T10:00:00Z');
  expect(isNewSite('2026-05-11T10:00:00Z', undefined, now)).toBe(true);
  expect(isNewSite('2026-05-11T10:00:00Z', '2026-05-12T10:00:00Z', now)).toBe(true);
  expect(isNewSite('2026-05-11T10:00:00Z', '2025-01-01T10:00:00Z', now)).toBe(false);
  expect(isNewSite('2026-03-11T10:00:00Z', undefined, now)).toBe(false);
});

it('looks at an established site once, and then asks nothing about it', async () => {
  const requests = mockApi({
    'GET /me': { person: null, may: { 'config.publish': true }, site: 'LYO' },
    'GET /sites': { rows: [{ id: 's', site: 'LYO', createdAt: '2020-01-01T00:00:00Z' }], total: 1 },
    'GET /tickets': { rows: [], total: 0 },
  });
  const first = await renderWithProviders(<ChecklistReminder />);
  await waitFor(() => {
    expect(readDraft('setup-checklist')).toMatchObject({ reminder: 'hidden' });
  });
  first.unmount();
  requests.length = 0;
  const { client, queryByRole } = await renderWithProviders(<ChecklistReminder />);
  await waitFor(() => {
    expect(client.getQueryData(['me'])).toBeDefined();
  });
  expect(queryByRole('region')).toBeNull();
  expect(requests.map(({ path }) => path)).toEqual(['/me']);
});
