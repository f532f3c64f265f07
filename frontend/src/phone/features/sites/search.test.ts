import { expect, test } from 'vitest';
import type { PhoneJob } from '@/bridge/api.gen';
import { searchTickets } from './search';

const tickets = [
  { number: 'INC-BER-00042', title: 'Drucker im Büro', descriptionHtml: '<p>Paper <strong>jam</strong></p>' },
  { number: 'INC-BER-00043', title: 'VPN', descriptionHtml: '', contact: { name: 'Zoé' } },
] as PhoneJob[];

test.each([
  ['', ['Drucker im Büro', 'VPN']],
  ['42', ['Drucker im Büro']],
  ['JAM buro', ['Drucker im Büro']],
  ['zoe', ['VPN']],
  ['strong', []],
])('“%s” finds its tickets', (typed, titles) => {
  expect(searchTickets(tickets, typed).map(({ title }) => title)).toEqual(titles);
});
