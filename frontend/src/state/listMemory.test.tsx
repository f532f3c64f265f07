import { screen } from '@testing-library/react';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { mockApi, renderWithProviders } from '@test/world';
import { fixedNeighbours, rememberNeighbours, trackNavigation, useNeighbours, ticketReturnAddress } from './listMemory';

const at = (href: string) => ({ href, pathname: href.split('?')[0] ?? href });
const rows = (ids: string[], offset: number, total: number) => ({
  rows: ids.map((id) => ({ id })),
  offset,
  total,
  next: null,
  facets: {},
  revision: '1',
});

const openTickets = { request: { view: 'open', sort: '-changedAt' } };

function Beside({ id, usual = openTickets }: { id: string; usual?: Parameters<typeof useNeighbours>[1] }) {
  const { before, after, position, total } = useNeighbours(id, usual);
  return <p>{`${before ?? '–'} < ${id} < ${after ?? '–'}, ${String(position + 1)}/${String(total)}`}</p>;
}

afterEach(() => {
  vi.unstubAllGlobals();
});

describe('navigating back from a ticket', () => {
  it('returns to the filtered list, however many tickets were viewed', () => {
    trackNavigation(at('/tickets?view=all&sort=title'), '/tickets/a');
    trackNavigation(at('/tickets/a'), '/tickets/b');
    expect(ticketReturnAddress()).toBe('/tickets?view=all&sort=title');
    trackNavigation(at('/tickets/b'), '/people/person/x');
    trackNavigation(at('/people/person/x'), '/tickets/a');
    expect(ticketReturnAddress()).toBe('/people/person/x');
  });

  it('skips the form that created it', () => {
    trackNavigation(at('/my-work'), '/tickets/new');
    trackNavigation(at('/tickets/new'), '/tickets/made');
    expect(ticketReturnAddress()).not.toBe('/tickets/new');
  });
});

describe('the previous and next tickets', () => {
  it('come from the list that the ticket was opened from', async () => {
    const asked = mockApi({});
    rememberNeighbours(fixedNeighbours(['a', 'b', 'c']));
    trackNavigation(at('/my-work'), '/tickets/b');
    await renderWithProviders(<Beside id="b" />);
    expect(await screen.findByText('a < b < c, 2/3')).toBeVisible();
    expect(asked).toEqual([]);
  });

  it('are fetched if the ticket was opened by a link', async () => {
    mockApi({ 'GET /tickets': rows(['x', 'y', 'z'], 40, 90) });
    trackNavigation(at('/people/person/p'), '/tickets/y');
    await renderWithProviders(<Beside id="y" />);
    expect(await screen.findByText('x < y < z, 42/90')).toBeVisible();
  });

  it('are kept while a record of another kind is viewed', async () => {
    mockApi({ 'GET /records': { records: [{ id: 'p' }, { id: 'q' }], offset: 0, total: 2, next: null, counts: {} } });
    rememberNeighbours(fixedNeighbours(['a', 'b', 'c']));
    trackNavigation(at('/tickets?view=mine'), '/tickets/b');
    trackNavigation(at('/tickets/b'), '/problems/p');
    await renderWithProviders(<Beside id="p" usual={{ kinds: ['problem'], request: { sort: 'title' } }} />);
    expect(await screen.findByText('– < p < q, 1/2')).toBeVisible();
    await renderWithProviders(<Beside id="b" />);
    expect(await screen.findByText('a < b < c, 2/3')).toBeVisible();
  });

  it('continue beyond the loaded pages of the list', async () => {
    mockApi({ 'GET /tickets': rows(['b', 'c', 'd'], 1, 4) });
    rememberNeighbours({ ids: ['a', 'b', 'c'], first: 0, total: 4, request: { view: 'open' } });
    trackNavigation(at('/tickets'), '/tickets/c');
    await renderWithProviders(<Beside id="c" />);
    expect(await screen.findByText('b < c < d, 3/4')).toBeVisible();
  });
});
