import { MantineProvider } from '@mantine/core';
import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { render, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import type { Import, ImportPlan, ImportQuestion, ImportTable } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { KindsContext, genericKindConfig } from '@/records/kinds';
import { ImportProgress } from './ImportProgress';

const kinds = ['Incident', 'Request'].map((label) => ({
  ...genericKindConfig(label.toLowerCase(), label),
  imported: true,
}));
const fields = [
  { name: 'status', label: 'Status', type: 'choice', choices: [{ key: 'on_hold', label: 'On hold' }] },
  { name: 'major', label: 'Major', type: 'flag' },
];
const plan: ImportPlan = {
  create: { incident: 17 },
  change: 0,
  skip: 0,
  steps: 0,
  failed: 0,
  reasons: {},
  kept: {},
  lacking: {},
  leftOut: {},
  errors: [],
  samples: [],
};
const table: ImportTable = {
  kind: 'incident',
  key: 'Nr',
  columns: [
    { name: 'Nr', samples: ['1', '2'] },
    { name: 'Titel', field: 'title', samples: ['Scanner klemmt'] },
    { name: 'Groß', field: 'major', samples: ['x'] },
  ],
  fields: ['Title', 'Major'].map((label) => ({ key: label.toLowerCase(), label })),
  words: [],
  questions: [],
};
const dates: ImportQuestion = { about: 'dates', choices: [{ key: 'day-first', sample: '3/4/26 = 3 April 2026' }] };

const jobWith = (part: Partial<ImportTable>, rest: Partial<Import> = {}): Import => ({
  id: 'j',
  name: 'a.csv',
  state: 'planned',
  done: 0,
  total: 0,
  rate: 0,
  plan,
  table: { ...table, ...part },
  ...rest,
});

afterEach(() => {
  vi.unstubAllGlobals();
});

/** Shows `first`, and answers each dry run with the next of `later`. `sent` lists the dry runs' bodies, and "run". */
async function renderImport(first: Import, ...later: Import[]) {
  let job = first;
  const sent: unknown[] = [];
  vi.stubGlobal('fetch', (url: string, { body }: { body: string }) => {
    if (url.endsWith('/run')) sent.push('run');
    if (url.endsWith('/dry-run')) {
      sent.push(JSON.parse(body));
      job = later.shift() ?? job;
    }
    return Promise.resolve(Response.json(job));
  });
  const client = new QueryClient({ defaultOptions: { queries: { staleTime: Infinity } } });
  client.setQueryData(keys.meta, { sites: [], kinds: [{ name: 'incident', label: 'Incident', fields }] });
  client.setQueryData(keys.me, { may: {} });
  render(
    <MantineProvider env="test">
      <QueryClientProvider client={client}>
        <KindsContext value={kinds}>
          <ImportProgress id="j" startOver={vi.fn()} />
        </KindsContext>
      </QueryClientProvider>
    </MantineProvider>,
  );
  const user = userEvent.setup();
  const choose = async (name: string | RegExp, option: string | RegExp) => {
    await user.click(screen.getByRole('combobox', { name }));
    await user.click(screen.getByRole('option', { name: option }));
  };
  const expectSent = (...requests: unknown[]) =>
    waitFor(() => {
      expect(sent).toEqual(requests);
    });
  return { user, choose, expectSent, run: await screen.findByRole('button', { name: /^(Import now|Confirm and)/ }) };
}

it('imports a table without open questions with one click', async () => {
  const { user, run, expectSent } = await renderImport(jobWith({}));
  expect(screen.getByRole('row', { name: /Titel.*Scanner klemmt/ })).toBeVisible();
  await user.click(run);
  await expectSent('run');
});

const doubtful = jobWith({
  columns: [...table.columns, { name: 'Frist', field: 'title', doubt: 'guessed', samples: ['3'] }],
  questions: [
    { about: 'columns', suggested: 'suggested', choices: [] },
    { about: 'unit', column: 'Frist', suggested: 'months', choices: [{ key: 'months', sample: '' }] },
  ],
});
const confirmation = { answers: { columns: 'suggested', 'unit:Frist': 'months' } };

it('lists the doubts first with their reasons, and confirms all suggestions before it imports', async () => {
  const { user, run, expectSent } = await renderImport(doubtful, jobWith({}));
  expect(screen.getAllByRole('rowheader')[0]).toHaveTextContent('Frist');
  expect(screen.getByRole('combobox', { name: 'Frist: Target field' })).toHaveAccessibleDescription(/partly/);
  expect(screen.getByRole('combobox', { name: 'Frist: Unit' })).toHaveValue('Months');
  await user.click(run);
  await expectSent(confirmation, 'run');
});

it('does not import if the confirmation raises another question', async () => {
  const { user, run, expectSent } = await renderImport(doubtful, jobWith({ questions: [dates] }));
  await user.click(run);
  await screen.findByText('Answer first: Date order');
  await expectSent(confirmation);
});

it('waits for an answer that has no suggestion, and then shows the records and keeps the focus', async () => {
  const answered = jobWith({ questions: [{ ...dates, answer: 'day-first' }] });
  const { choose, run, expectSent } = await renderImport(jobWith({ questions: [dates] }), answered);
  expect(run).toBeDisabled();
  expect(run).toHaveAccessibleDescription('Answer first: Date order');
  expect(screen.queryByRole('cell', { name: '17' })).toBeNull();
  await choose('Date order', /3 April/);
  expect(await screen.findByRole('cell', { name: '17' })).toBeVisible();
  await expectSent({ answers: { dates: 'day-first' } });
  expect(screen.getByRole('combobox', { name: 'Date order' })).toHaveFocus();
  expect(run).toBeEnabled();
});

it('maps unknown and recognised values of a flag, the key column and the record type', async () => {
  const words = [
    { field: 'major', word: 'x', key: 'yes', known: true, count: 2 },
    { field: 'major', word: 'evtl.', known: false, count: 1 },
  ];
  const { user, choose, expectSent } = await renderImport(jobWith({ words }));
  await choose('evtl. (1 row)', 'Yes');
  await user.click(screen.getByRole('button', { name: '1 recognised value' }));
  await choose('x (2 rows)', 'No');
  await choose('Nr: Target field', 'Do not import');
  await choose('Import as', /^Request/);
  await expectSent(
    { words: { major: { 'evtl.': 'yes' } } },
    { words: { major: { x: 'no' } } },
    { columns: { Nr: '' }, key: '', answers: { columns: '', values: '' } },
    { kind: 'request' },
  );
});

it('keeps an invalid entry with its error through other corrections, until it is discarded', async () => {
  const questions: ImportQuestion[] = [{ about: 'zone', answer: 'UTC', choices: [] }];
  const problem = { type: 'about:blank', title: 'Invalid', status: 422, code: 'invalid', detail: 'No such zone.' };
  const checked = jobWith({ questions });
  const { user, choose, run } = await renderImport(checked, { ...checked, state: 'failed', problem }, checked);
  const zone = screen.getByRole('combobox', { name: 'Time zone of the file' });
  await user.clear(zone);
  await user.type(zone, 'Mars{Enter}');
  expect(await screen.findByRole('alert')).toHaveTextContent('No such zone.');
  await choose('Groß: Target field', 'Do not import');
  await screen.findByText('Correct the error first.');
  expect(zone).toHaveValue('Mars');
  expect(zone).toHaveAccessibleDescription('No such zone.');
  expect(run).toBeDisabled();
  await user.click(screen.getByRole('button', { name: 'Discard invalid entry' }));
  await waitFor(() => {
    expect(run).toBeEnabled();
  });
  expect(zone).toHaveValue('UTC');
});

it('declines a saved mapping, and loads one from a file', async () => {
  const { user, expectSent } = await renderImport(jobWith({ saved: { name: 'Desk', state: 'used' } }));
  expect(screen.getByRole('status')).toHaveTextContent('The site’s mapping “Desk” is in use.');
  await user.click(screen.getByRole('button', { name: 'Ignore mapping' }));
  await user.upload(screen.getByLabelText('Load mapping…'), new File(['kind: request'], 'mapping.yaml'));
  await expectSent({ ignoreSaved: true }, { mapping: 'kind: request' });
});
