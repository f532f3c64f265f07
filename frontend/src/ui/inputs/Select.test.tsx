import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, vi } from 'vitest';
import { mockApi, renderWithProviders } from '@test/world';
import { MultiSelect, Select } from './Select';

const names = ['Diana', 'Ana', 'Dana', 'Mara', 'São_Paulo'];

it.each([
  ['Mar', ['Mara']],
  ['ana', ['Ana']],
  ['sao paulo', ['São_Paulo']],
  ['Dan', []],
  ['Dana', []],
  ['Nobody', []],
])('answers %s and Enter with the changes %j, without submitting the form', async (typed, expected) => {
  mockApi({});
  const submit = vi.fn<() => void>();
  const changes: (string | null)[] = [];
  await renderWithProviders(
    <form onSubmit={submit}>
      <Select placeholder="Technician" data={names} value="Dana" onChange={(value) => changes.push(value)} />
      <button type="submit">Plan</button>
    </form>,
  );
  await userEvent.type(screen.getByPlaceholderText('Technician'), `${typed}{Enter}`);
  expect(changes).toEqual(expected);
  expect(submit).not.toHaveBeenCalled();
});

it('adds the first match of each search to a multi-select, and removes nothing', async () => {
  mockApi({});
  const change = vi.fn<(values: string[]) => void>();
  await renderWithProviders(<MultiSelect placeholder="Approvers" data={names} onChange={change} />);
  await userEvent.type(screen.getByPlaceholderText('Approvers'), 'Mar{Enter}Da{Enter}Mar{Enter}');
  expect(change).toHaveBeenLastCalledWith(['Mara', 'Dana']);
});

it('empties a select that only adds entries after each choice', async () => {
  mockApi({});
  const added: (string | null)[] = [];
  await renderWithProviders(
    <Select placeholder="Add" data={names} value={null} onChange={(value) => added.push(value)} />,
  );
  await userEvent.type(screen.getByPlaceholderText('Add'), 'Mar{Enter}Da{Enter}');
  expect(added).toEqual(['Mara', 'Dana']);
  expect(screen.getByPlaceholderText('Add')).toHaveValue('');
});

it.each([
  ['Mar', ['Mara']],
  ['ana', ['Ana']],
  ['an', []],
  ['Dan', []],
  ['Nobody', []],
  ['Mar{Escape}', []],
  ['an{ArrowDown}', ['Ana']],
])('answers %s and Tab with the changes %j', async (typed, expected) => {
  mockApi({});
  const changes: (string | null)[] = [];
  const lists: string[][] = [];
  await renderWithProviders(
    <>
      <Select placeholder="Technician" data={names} value="Dana" onChange={(value) => changes.push(value)} />
      <MultiSelect placeholder="Approvers" data={names} value={['Dana']} onChange={(all) => lists.push(all)} />
    </>,
  );
  await userEvent.type(screen.getByPlaceholderText('Technician'), `${typed}{Tab}`);
  expect(changes).toEqual(expected);
  await userEvent.type(screen.getByPlaceholderText('Approvers'), `${typed}{Tab}`);
  expect(lists).toEqual(expected.map((name) => ['Dana', name]));
});

it.each([
  ['Space', 'Dana', ' ', 'true'],
  ['Enter', null, '{Enter}', 'true'],
  ['Enter', 'Dana', '{Enter}', 'false'],
])(
  'answers %s on the value %s by opening the list or else submitting the form',
  async (_name, value, key, expanded) => {
    mockApi({});
    const submit = vi.fn<() => void>();
    await renderWithProviders(
      <form
        onSubmit={(event) => {
          event.preventDefault();
          submit();
        }}
      >
        <Select label="Person" data={names} value={value} onChange={() => {}} />
        <button type="submit">Save</button>
      </form>,
    );
    await userEvent.tab();
    await userEvent.keyboard(key);
    expect(screen.getByRole('combobox')).toHaveAttribute('aria-expanded', expanded);
    expect(screen.getByRole('combobox')).toHaveValue(value ?? '');
    expect(submit).toHaveBeenCalledTimes(expanded === 'true' ? 0 : 1);
  },
);
