import { afterEach, expect, it, vi } from 'vitest';
import { keys } from '@/bridge/keys';
import { newQueryClient } from '@/bridge/queryClient';
import { makeField, makeTicket, mockApi } from '@test/world';
import { prefetchTicket } from './prefetch';

afterEach(() => {
  vi.unstubAllGlobals();
});

/** Returns a cache with a list that shows the ticket r1, and the requests that are sent. */
function withListedTicket() {
  const ticket = makeTicket({
    descriptionHtml: '<p>Hourly</p>',
    fields: [makeField('description', { value: 'Hourly' })],
  });
  const requests = mockApi({ 'GET /tickets/r1': ticket });
  const client = newQueryClient();
  const row = { id: 'r1', kind: 'incident', title: 'VPN', service: null };
  client.setQueryData(keys.ticketPage({}, 0), { rows: [row] });
  client.setQueryData(keys.recordsOf(['incident'], 'page', {}), { rows: [{ ...row, values: { caller: 'p-mia' } }] });
  return { client, requests };
}

it('requests the sections of a listed ticket together with the ticket, and needs no preview of its description', async () => {
  const { client, requests } = withListedTicket();
  const loaded = prefetchTicket(client, 'r1');
  expect(client.isFetching({ queryKey: keys.ticket('r1') })).toBe(1);
  expect(client.isFetching({ queryKey: keys.basicRecord('p-mia') })).toBe(1);
  await loaded;
  expect(client.getQueryData(keys.preview('Hourly'))).toEqual({ html: '<p>Hourly</p>' });
  expect(requests.map(({ path }) => path)).not.toContain('/markdown/preview');
});

it('waits for the ticket if the list is outdated', async () => {
  const { client } = withListedTicket();
  await client.invalidateQueries({ queryKey: keys.tickets });
  const loaded = prefetchTicket(client, 'r1');
  expect(client.isFetching()).toBe(1);
  await loaded;
});
