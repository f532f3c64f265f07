import { MantineProvider } from '@mantine/core';
import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { createRootRoute, createRouter, RouterContextProvider } from '@tanstack/react-router';
import { render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, vi } from 'vitest';
import type { Import, ImportPlan } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { KindsContext, genericKindConfig } from '@/records/kinds';
import { ImportStage } from './ImportProgress';

const plan: ImportPlan = {
  failed: 0,
  kept: {},
  leftOut: {},
  create: { person: 2, incident: 1200 },
  change: 3,
  skip: 1,
  steps: 5998,
  reasons: { 'The record already exists.': 1 },
  errors: [{ line: 17, reason: 'The date is none.' }],
  samples: ['VPN drops'],
  matches: [{ line: 4, kind: 'person', name: 'ana@example.org', id: 'p', title: 'Ana Petrović' }],
  lacking: { caller: 12 },
};
const kinds = [genericKindConfig('incident', 'Incident'), genericKindConfig('person', 'Person')];
const job = (part: Partial<Import>): Import => ({
  id: 'j',
  name: 'log.csv',
  state: 'running',
  done: 0,
  total: 0,
  rate: 0,
  ...part,
});

function renderStage(part: Partial<Import>) {
  const [again, run] = [vi.fn(), vi.fn()];
  const client = new QueryClient({ defaultOptions: { queries: { staleTime: Infinity } } });
  client.setQueryData(keys.meta, {
    sites: [],
    kinds: [
      {
        name: 'incident',
        label: 'Incident',
        fields: [{ name: 'title', label: 'Title', type: 'text', rule: 'register' }],
      },
      {
        name: 'exchange_rate',
        label: 'Exchange rate',
        fields: [{ name: 'unit_worth', label: 'Rate', type: 'text', rule: 'register' }],
      },
    ],
  });
  render(
    <MantineProvider>
      <QueryClientProvider client={client}>
        <KindsContext value={kinds}>
          <RouterContextProvider router={createRouter({ routeTree: createRootRoute() })}>
            <ImportStage job={job(part)} startOver={again} run={run} />
          </RouterContextProvider>
        </KindsContext>
      </QueryClientProvider>
    </MantineProvider>,
  );
  return { again, run };
}

it('previews the first records with their values', () => {
  const record = { id: 'p', kind: 'person', title: 'Bo Holt' };
  const preview = [{ record, field: 'active', label: 'Active', type: 'flag', here: '', there: 'false', kept: false }];
  renderStage({ state: 'planned', plan: { ...plan, preview } });
  expect(screen.getByRole('table', { name: 'Bo Holt' })).toHaveTextContent('ActiveNo');
});

it('shows the progress, rate and remaining time, and can be cancelled', async () => {
  const { run } = renderStage({ done: 500, total: 2000, rate: 250 });
  expect(screen.getByText('500 of 2,000 · 250 per second · about 6 s left')).toBeVisible();
  expect(screen.getByRole('progressbar', { name: 'Importing: log.csv' })).toHaveAttribute('aria-valuenow', '25');
  await userEvent.setup().click(screen.getByRole('button', { name: 'Cancel' }));
  expect(run).toHaveBeenCalledOnce();
});

it('shows only the row count while the total is unknown', () => {
  renderStage({ state: 'planning', done: 40, total: 0, rate: 0 });
  expect(screen.getByText('40 rows')).toBeVisible();
  expect(screen.queryByText(/left/)).toBeNull();
});

it('shows the planned result, the reasons for skipping and the invalid lines', () => {
  renderStage({ state: 'planned', plan });
  const table = screen.getByRole('table', { name: 'Import preview: log.csv' });
  const names = within(table)
    .getAllByRole('rowheader')
    .map((cell) => cell.textContent);
  expect(names).toEqual([
    'Incidents to create',
    'People to create',
    'History entries',
    'Records to update',
    'Records to skip',
  ]);
  expect(within(table).getByRole('row', { name: 'Incidents to create 1,200' })).toBeVisible();
  expect(screen.getByText('The record already exists.')).toBeVisible();
  expect(screen.getByText('without caller')).toBeVisible();
  expect(screen.getByText('“ana@example.org” matches Ana Petrović (People)')).toBeVisible();
  expect(screen.getByRole('row', { name: '17 The date is none.' })).toBeVisible();
  expect(screen.getByRole('button', { name: 'Import now' })).toBeEnabled();
});

it('blocks the import until an edited mapping has been checked', async () => {
  const { run } = renderStage({ state: 'planned', plan, mapping: 'kind: incident', columns: ['Subject'] });
  const importNow = screen.getByRole('button', { name: 'Import now' });
  expect(importNow).toBeEnabled();
  await userEvent.setup().type(screen.getByRole('textbox', { name: 'Mapping' }), '!');
  expect(importNow).toBeDisabled();
  expect(importNow).toHaveAccessibleDescription('Check the file with these settings before importing.');
  await userEvent.setup().click(screen.getByRole('button', { name: 'Reset mapping' }));
  expect(importNow).toBeEnabled();
  expect(run).not.toHaveBeenCalled();
});

it('disables the import when all records already exist', () => {
  renderStage({ state: 'planned', plan: { ...plan, create: {}, change: 0, errors: [] } });
  expect(screen.getByRole('status')).toHaveTextContent('already exists');
  expect(screen.getByRole('button', { name: 'Import now' })).toBeDisabled();
});

it('keeps the mapping editable after a failure, so that the file need not be uploaded again', async () => {
  const { run } = renderStage({
    state: 'failed',
    mapping: 'kind: incident',
    columns: ['Subject'],
    problem: {
      type: 'about:blank',
      title: 'Invalid',
      status: 422,
      code: 'invalid',
      detail: 'Line 1 of the mapping names no field.',
    },
  });
  expect(screen.getByRole('alert')).toHaveTextContent('Line 1 of the mapping names no field.');
  expect(screen.getByText('Subject')).toBeVisible();
  expect(screen.getByText('title')).toBeVisible();
  const box = screen.getByRole('textbox', { name: 'Mapping' });
  await userEvent.setup().type(box, '!');
  await userEvent.setup().click(screen.getByRole('button', { name: 'Check again' }));
  expect(run).toHaveBeenCalledOnce();
  expect(box).toHaveValue('kind: incident!');
});

it('lists the fields of a kind whose name contains an underscore', () => {
  renderStage({ state: 'planned', plan, mapping: 'kind: exchange_rate', columns: ['Rate'] });
  expect(screen.getByText('unit_worth').closest('tr')).toHaveTextContent('Rateunit_worth');
});

it.each([
  [{ plan }, 'Cancelled. Nothing was imported.'],
  [{ plan, result: plan }, 'Records imported so far are kept.'],
])('says after a cancellation whether anything was imported', (part, words) => {
  renderStage({ state: 'cancelled', ...part });
  expect(screen.getByText(words, { exact: false })).toBeVisible();
});
