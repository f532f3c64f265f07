import { screen, within } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { show } from '@test/world';
import { TheirTickets } from './RelatedTickets';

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

it('shows what a person called about apart from what they work on', async () => {
  vi.stubGlobal('fetch', (address: string) => {
    const asked = new URL(address, 'http://localhost').searchParams;
    const rows =
      asked.get('caller') === 'p' && asked.get('view') === 'all'
        ? [ticket('a', 'VPN drops')]
        : asked.get('assignee') === 'p'
          ? [ticket('b', 'Printer jams')]
          : [];
    return Promise.resolve(
      new Response(
        JSON.stringify({ rows, total: rows.length, offset: 0, next: null, facets: {}, revision: '1', may: {} }),
      ),
    );
  });
  await show(<TheirTickets kind="person" id="p" />);
  const called = within(await screen.findByRole('region', { name: 'Called about' }));
  expect(called.getByRole('link', { name: 'New ticket' })).toHaveAttribute('href', '/tickets/new?caller=p');
  expect(await called.findByText('VPN drops')).toBeVisible();
  expect(called.queryByText('Printer jams')).toBeNull();
  expect(await within(screen.getByRole('region', { name: 'Works on' })).findByText('Printer jams')).toBeVisible();
});
