import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, vi } from 'vitest';
import { mockApi, renderWithProviders } from '@test/world';
import { SearchMultiSelect, SearchSelect } from './SearchSelect';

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
      <SearchSelect placeholder="Technician" data={names} value="Dana" onChange={(value) => changes.push(value)} />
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
  await renderWithProviders(<SearchMultiSelect placeholder="Approvers" data={names} onChange={change} />);
  await userEvent.type(screen.getByPlaceholderText('Approvers'), 'Mar{Enter}Da{Enter}Mar{Enter}');
  expect(change).toHaveBeenLastCalledWith(['Mara', 'Dana']);
});

it('empties a select that only adds entries after each choice', async () => {
  mockApi({});
  const added: (string | null)[] = [];
  await renderWithProviders(
    <SearchSelect placeholder="Add" data={names} value={null} onChange={(value) => added.push(value)} />,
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
      <SearchSelect placeholder="Technician" data={names} value="Dana" onChange={(value) => changes.push(value)} />
      <SearchMultiSelect placeholder="Approvers" data={names} value={['Dana']} onChange={(all) => lists.push(all)} />
    </>,
  );
  await userEvent.type(screen.getByPlaceholderText('Technician'), `${typed}{Tab}`);
  expect(changes).toEqual(expected);
  await userEvent.type(screen.getByPlaceholderText('Approvers'), `${typed}{Tab}`);
  expect(lists).toEqual(expected.map((name) => ['Dana', name]));
});
