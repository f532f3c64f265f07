import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, vi } from 'vitest';
import { mockApi, renderWithProviders } from '@test/world';
import { SearchMultiSelect, SearchSelect } from './SearchSelect';

const names = ['Ana', 'Dana', 'Mara'];

it.each([
  ['Mar', ['Mara']],
  ['Dan', []],
  ['Nobody', []],
])('answers %s and Enter with the changes %j, without submitting the form', async (typed, expected) => {
  mockApi({});
  const submit = vi.fn<() => void>();
  const changes: (string | null)[] = [];
  await renderWithProviders(
    <form onSubmit={submit}>
      <SearchSelect
        placeholder="Technician"
        data={names}
        defaultValue="Dana"
        onChange={(value) => changes.push(value)}
      />
      <button type="submit">Plan</button>
    </form>,
  );
  await userEvent.type(screen.getByPlaceholderText('Technician'), `${typed}{Enter}`);
  expect(changes).toEqual(expected);
  expect(submit).not.toHaveBeenCalled();
});

it('adds the first match of each search to a multi-select', async () => {
  mockApi({});
  const change = vi.fn<(values: string[]) => void>();
  await renderWithProviders(<SearchMultiSelect placeholder="Approvers" data={names} onChange={change} />);
  await userEvent.type(screen.getByPlaceholderText('Approvers'), 'Mar{Enter}D{Enter}');
  expect(change).toHaveBeenLastCalledWith(['Mara', 'Dana']);
});
