import { screen } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { mockApi, renderWithProviders } from '@test/world';
import { WorkScreen } from './WorkScreen';

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

it('draws the tickets together with a section above them that loads later', async () => {
  // This clock stands still while the machine is busy, so the screen does not give up waiting.
  vi.useFakeTimers({ shouldAdvanceTime: true });
  const record = { id: 'r1', kind: 'incident', title: 'VPN', number: 'INC-1' };
  mockApi({
    'GET /tickets': { rows: [], total: 0 },
    'GET /clock-notices': { notices: [{ id: 'n', record, due: '2027-01-04T08:00:00Z' }] },
  });
  const send = fetch;
  vi.stubGlobal('fetch', async (address: string, init: RequestInit) => {
    if (address.endsWith('/clock-notices')) await new Promise((resolve) => setTimeout(resolve, 100));
    return send(address, init);
  });
  await renderWithProviders(<WorkScreen />);
  await screen.findByRole('heading', { name: /Unassigned/ });
  expect(screen.getByRole('link', { name: 'VPN' })).toBeVisible();
});
