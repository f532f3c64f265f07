import { screen, within } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { renderWithProviders } from '@test/world';
import { RelatedTickets } from './RelatedTickets';

afterEach(() => {
  vi.unstubAllGlobals();
});

const ticket = (id: string, title: string) => ({
  id,
  kind: 'incident',
  title,
  number: 'INC-LYO-00007',
  provisional: '',
  status: 'new',
  statusLabel: 'New',
  statusPhase: 'open',
  priority: null,
  due: null,
  pending: false,
  conflicts: 0,
  parked: 0,
});

it("lists a person's requested and assigned tickets separately", async () => {
  vi.stubGlobal('fetch', (address: string) => {
    const params = new URL(address, 'http://localhost').searchParams;
    const rows =
      params.get('caller') === 'p' && params.get('view') === 'all'
        ? [ticket('a', 'VPN drops')]
        : params.get('assignee') === 'p'
          ? [ticket('b', 'Printer jams')]
          : [];
    return Promise.resolve(
      new Response(
        JSON.stringify({ rows, total: rows.length, offset: 0, next: null, facets: {}, revision: '1', may: {} }),
      ),
    );
  });
  await renderWithProviders(<RelatedTickets kind="person" id="p" />);
  const requested = within(await screen.findByRole('region', { name: 'Requested tickets' }));
  expect(requested.getByRole('link', { name: 'New ticket' })).toHaveAttribute('href', '/tickets/new?caller=p');
  expect(await requested.findByText('VPN drops')).toBeVisible();
  expect(requested.queryByText('Printer jams')).toBeNull();
  expect(
    await within(screen.getByRole('region', { name: 'Assigned tickets' })).findByText('Printer jams'),
  ).toBeVisible();
});
