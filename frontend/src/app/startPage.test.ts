import { expect, it } from 'vitest';
import { startPageOf } from './startPage';

it.each([
  [{ 'ticket.edit': true, 'budget.edit': true }, [], '/my-work'],
  [{ 'ticket.edit': false, 'budget.edit': true }, [], '/figures/money'],
  [{ 'ticket.edit': false, 'budget.edit': true }, ['finance'], '/my-work'],
  [{ 'ticket.edit': false, 'audit.edit': true }, [], '/governance/audits'],
])('starts somebody with %o and without %j on %s', (may, hidden, page) => {
  expect(startPageOf(may, hidden)).toBe(page);
});
