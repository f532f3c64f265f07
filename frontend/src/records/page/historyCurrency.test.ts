import { expect, it } from 'vitest';
import type { HistoryEntry, Meta } from '@/bridge/api.gen';
import { currenciesAt } from './historyCurrency';

const meta: Meta = { kinds: [], sites: [], currency: 'EUR' };
const row = (day: number, part: Partial<HistoryEntry> = {}): HistoryEntry => ({
  edit: `e${String(day)}`,
  commit: '7',
  at: `2026-03-0${String(day)}T11:30:00Z`,
  by: { id: 'p1', title: 'Ana', kind: 'person' },
  device: { id: 'd1', name: 'laptop' },
  action: 'edit',
  field: 'price',
  from: null,
  to: null,
  result: 'applied',
  ...part,
});

it('gives each amount the currency that the record had at the time', () => {
  const history = [row(2, { field: 'currency', to: 'USD' })];
  expect([1, 2, 3].map((day) => currenciesAt(meta, history, row(day)))).toEqual([
    { before: 'EUR', after: 'EUR' },
    { before: 'EUR', after: 'USD' },
    { before: 'USD', after: 'USD' },
  ]);
});
