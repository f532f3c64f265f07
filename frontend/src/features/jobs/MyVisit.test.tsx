import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { makeField, makeRecord, mockApi, renderWithProviders } from '@test/world';
import type { RecordDetail, SupplyView, VisitView } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { newQueryClient } from '@/bridge/queryClient';
import { MyVisit } from './MyVisit';
import { addTextPart } from '@/records/visits/parts';

afterEach(() => {
  vi.unstubAllGlobals();
});

const supplies = ['North', 'South'].map((store) => ({ id: store, title: 'Toner', store, quantity: 5 }) as SupplyView);
const partsField = (...value: string[]) => makeField('parts', { rule: 'set', value });

/** Renders a visit with one entry in its parts list, and returns a function that lists the requests that write. */
async function renderVisit(part: string, fromStock: string[]) {
  const visit = {
    ...makeRecord([partsField(part), makeField('from_stock', { rule: 'set', value: fromStock })]),
    html: {},
  };
  const requests = mockApi({
    'GET /supplies': { supplies },
    'POST /records/r1/changes': visit,
    'POST /supplies/North/book': supplies[0],
    'POST /supplies/South/book': supplies[1],
  });
  const client = newQueryClient();
  client.setQueryData(queries.detail('r1').queryKey, visit as unknown as RecordDetail);
  await client.prefetchQuery(queries.supplies());
  await renderWithProviders(<MyVisit visit={{ id: 'r1' } as VisitView} />, { client });
  return () => requests.filter(({ method }) => method === 'POST').map(({ path, body }) => [path, body]);
}

it('adds up a free-text part that is entered twice', async () => {
  const written = await renderVisit('1 × Fan', []);
  await userEvent.type(screen.getByRole('combobox', { name: 'Part' }), 'Fan');
  await userEvent.click(screen.getByRole('button', { name: 'Add' }));
  const changes = [
    { op: 'remove', value: '1 × Fan' },
    { op: 'add', value: '2 × Fan' },
  ];
  await waitFor(() => {
    expect(written()).toMatchObject([['/records/r1/changes', { changes }]]);
  });
});

it('keeps free-text quantities apart from those that were booked from stock', () => {
  expect(addTextPart(partsField('1 × Toner', '0.5 × Toner'), 'Toner', 500, supplies)).toMatchObject([
    { op: 'remove', value: '0.5 × Toner' },
    { op: 'add', value: '1.0 × Toner' },
  ]);
});

it('returns a part to the only store that it came from', async () => {
  const written = await renderVisit('3 × Toner', ['South']);
  await userEvent.click(screen.getByRole('button', { name: 'Remove 3 × Toner' }));
  await waitFor(() => {
    expect(written()).toEqual([['/supplies/South/book', { amount: 3, for: 'r1' }]]);
  });
});

it('asks how to divide a part that came from two stores', async () => {
  const written = await renderVisit('3 × Toner', ['North', 'South']);
  await userEvent.click(screen.getByRole('button', { name: 'Remove 3 × Toner' }));
  await userEvent.type(screen.getByRole('textbox', { name: 'Toner · North' }), '1');
  await userEvent.type(screen.getByRole('textbox', { name: 'Toner · South' }), '3');
  expect(screen.getByRole('button', { name: 'Return to stock' })).toBeDisabled();
  await userEvent.keyboard('{Backspace}2{Enter}');
  await waitFor(() => {
    expect(written()).toEqual([
      ['/supplies/North/book', { amount: 1, for: 'r1' }],
      ['/supplies/South/book', { amount: 2, for: 'r1' }],
    ]);
  });
});
