import { MantineProvider } from '@mantine/core';
import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { render, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import type { ImportTable } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { KindsContext, genericKindConfig } from '@/records/kinds';
import { TableLayout } from './TableLayout';

const kinds = [
  { ...genericKindConfig('incident', 'Incident'), imported: true },
  { ...genericKindConfig('request', 'Request'), imported: true },
];

const table: ImportTable = {
  kind: 'incident',
  key: 'Nr',
  columns: [
    { name: 'Nr', samples: ['1', '2'] },
    { name: 'Titel', field: 'title', samples: ['Scanner klemmt'] },
    { name: 'Bemerkung', samples: ['bezahlt'] },
  ],
  fields: [
    { key: 'title', label: 'Title' },
    { key: 'description', label: 'Description' },
  ],
  words: [{ field: 'status', word: 'geparkt', known: false, count: 3 }],
  questions: [
    {
      about: 'dates',
      choices: [
        { key: 'day-first', sample: '3/4/26 = 3 April 2026' },
        { key: 'month-first', sample: '3/4/26 = 4 March 2026' },
      ],
    },
  ],
};

afterEach(() => {
  vi.unstubAllGlobals();
});

function renderLayout(part: Partial<ImportTable> = {}, corrected: Partial<ImportTable> = {}) {
  vi.stubGlobal('fetch', (url: string, { body }: { body: string }) => {
    const plan = { create: { incident: body.includes('"description"') ? 41 : 17 }, change: 0, skip: 0, errors: [] };
    return Promise.resolve(Response.json(url.endsWith('/outcome') ? plan : { ...table, ...part, ...corrected }));
  });
  const correct = vi.fn();
  const reread = vi.fn();
  const client = new QueryClient({ defaultOptions: { queries: { staleTime: Infinity } } });
  const status = {
    name: 'status',
    label: 'Status',
    type: 'choice',
    rule: 'state',
    choices: [
      { key: 'new', label: 'New' },
      { key: 'on_hold', label: 'On hold' },
    ],
  };
  client.setQueryData(keys.meta, { sites: [], kinds: [{ name: 'incident', label: 'Incident', fields: [status] }] });
  render(
    <MantineProvider env="test">
      <QueryClientProvider client={client}>
        <KindsContext value={kinds}>
          <TableLayout importId="1" table={{ ...table, ...part }} correct={correct} reread={reread} />
        </KindsContext>
      </QueryClientProvider>
    </MantineProvider>,
  );
  return { correct, reread, user: userEvent.setup() };
}

it('asks for an uncertain kind, likely kinds first, and checks again with the answer', async () => {
  const { correct, user } = renderLayout({
    kind: 'request',
    words: [],
    questions: [
      { about: 'kind', answer: 'request', choices: [{ key: 'request', sample: 'Titel' }] },
      { about: 'columns', answer: 'unconfirmed', choices: [] },
    ],
  });
  expect(screen.getByRole('button', { name: 'Confirm columns' })).toBeEnabled();
  await user.click(screen.getByRole('combobox', { name: /Which record type/ }));
  const options = screen.getAllByRole('option');
  expect(options.map((option) => option.textContent)).toEqual([
    expect.stringMatching(/^Request/),
    expect.stringMatching(/^Incident/),
  ]);
  await user.click(screen.getByRole('option', { name: /^Incident/ }));
  expect(correct).toHaveBeenCalledWith({ kind: 'incident' });
});

it('reads another sheet as soon as it is chosen', async () => {
  const choices = ['Open', 'Archive'].map((key) => ({ key, sample: '' }));
  const { reread, user } = renderLayout({ questions: [{ about: 'sheet', answer: 'Open', choices }] });
  await choose(user, /Which worksheet/, 'Archive');
  expect(reread).toHaveBeenCalledWith('sheet', 'Archive');
});

async function choose(user: ReturnType<typeof userEvent.setup>, name: string | RegExp, option: string | RegExp) {
  await user.click(screen.getByRole('combobox', { name }));
  await user.click(screen.getByRole('option', { name: option }));
  await waitFor(() => {
    expect(screen.getAllByRole('region')[0]).toHaveAttribute('aria-busy', 'false');
  });
}

it('does not allow checking again until every question is answered', async () => {
  const { correct, user } = renderLayout();
  const check = screen.getByRole('button', { name: 'Check again' });
  await choose(user, 'Bemerkung: Target field', 'Description');
  expect(check).toBeDisabled();
  await choose(user, /Date format/, /4 March 2026/);
  await user.click(check);
  expect(correct).toHaveBeenCalledWith({
    columns: { Bemerkung: 'description' },
    words: {},
    answers: { dates: 'month-first' },
  });
});

it('shows sample values for each column and sends the corrected value and key mappings', async () => {
  const { correct, user } = renderLayout({ questions: [] });
  expect(screen.getByRole('row', { name: /Titel.*Scanner klemmt/ })).toBeVisible();
  expect(screen.getByRole('combobox', { name: 'Nr: Target field' })).toHaveValue('Number in the previous system');
  await choose(user, 'geparkt: Target value', 'On hold');
  await choose(user, 'Nr: Target field', 'Do not import');
  await user.click(screen.getByRole('button', { name: 'Check again' }));
  expect(correct).toHaveBeenCalledWith({
    columns: { Nr: '' },
    words: { status: { geparkt: 'on_hold' } },
    answers: {},
    key: '',
  });
});

it("maps an unknown ticket type to the table's kind unless the user chooses another", async () => {
  const { correct, user } = renderLayout({
    questions: [],
    words: [{ field: 'ticket_kind', word: 'Question', known: false, count: 2 }],
  });
  const kind = screen.getByRole('combobox', { name: 'Question: Target value' });
  expect(kind).toHaveAttribute('placeholder', 'Incident');
  await choose(user, 'Question: Target value', 'Request');
  await user.click(screen.getByRole('button', { name: 'Check again' }));
  expect(correct).toHaveBeenCalledWith({ columns: {}, words: { ticket_kind: { Question: 'request' } }, answers: {} });
});

it('asks about all doubtful columns at once, and confirms the preselected and corrected fields', async () => {
  const { correct, user } = renderLayout({
    columns: [
      { name: 'Titel', field: 'title', samples: ['Scanner klemmt'] },
      { name: 'Text 1', doubt: 'unrecognised', field: 'description', samples: ['Seit Montag'] },
      { name: 'Text 2', doubt: 'ambiguous', field: 'title', samples: ['bezahlt'] },
    ],
    words: [],
    questions: [{ about: 'columns', answer: 'unconfirmed', choices: [] }],
  });
  const question = screen.getByRole('table', { name: 'Which fields do these columns hold?' });
  expect(question).toHaveTextContent(/Text 1.*Guessed.*Seit Montag.*Text 2.*several meanings.*bezahlt/);
  expect(question).not.toHaveTextContent('Scanner klemmt');
  expect(screen.getByRole('combobox', { name: 'Text 1: Target field' })).toHaveValue('Description');
  await choose(user, 'Text 2: Target field', 'Do not import');
  await user.click(screen.getByRole('button', { name: 'Confirm columns' }));
  expect(correct).toHaveBeenCalledWith({
    columns: { 'Text 2': '' },
    words: {},
    answers: { columns: 'confirmed' },
  });
});

it('preselects the suggested values, and has nothing to check once they are declined', async () => {
  const choices = ['suggested', 'unmapped'].map((key) => ({ key, sample: '' }));
  const { user } = renderLayout({ questions: [{ about: 'values', answer: 'unmapped', choices }] });
  expect(screen.getByRole('button', { name: 'Check again' })).toBeEnabled();
  await choose(user, /Some values are unknown/, /^No, leave them out/);
  expect(screen.getByRole('button', { name: 'Check again' })).toBeDisabled();
});

it('names the value that the user has mapped instead of the suggested one', async () => {
  const choices = ['suggested', 'unmapped'].map((key) => ({ key, sample: '' }));
  const { user } = renderLayout({
    words: [{ field: 'status', word: 'geparkt', known: false, count: 3, suggested: 'new' }],
    questions: [{ about: 'values', answer: 'unmapped', choices }],
  });
  expect(screen.getByText('geparkt → New')).toBeVisible();
  await choose(user, /^geparkt:/, 'On hold');
  expect(screen.getByText('geparkt → On hold')).toBeVisible();
});

it('asks what a corrected column leaves open before the columns are confirmed', async () => {
  const { correct, user } = renderLayout(
    { questions: [{ about: 'columns', answer: 'unconfirmed', choices: [] }] },
    { questions: table.questions },
  );
  await choose(user, 'Bemerkung: Target field', 'Description');
  expect(screen.getByRole('button', { name: 'Confirm columns' })).toBeDisabled();
  await choose(user, /Date format/, /4 March 2026/);
  await user.click(screen.getByRole('button', { name: 'Confirm columns' }));
  expect(correct).toHaveBeenCalledExactlyOnceWith({
    columns: { Bemerkung: 'description' },
    words: {},
    answers: { dates: 'month-first', columns: 'confirmed' },
  });
});

it('shows what the answers would import before they are confirmed', async () => {
  const { correct, user } = renderLayout({ questions: [{ about: 'columns', answer: 'unconfirmed', choices: [] }] });
  expect(await screen.findByRole('cell', { name: '17' })).toBeVisible();
  await user.click(screen.getByRole('combobox', { name: 'Bemerkung: Target field' }));
  await user.click(screen.getByRole('option', { name: 'Description' }));
  expect(await screen.findByRole('cell', { name: '41' })).toBeVisible();
  expect(correct).not.toHaveBeenCalled();
});
