import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { useState } from 'react';
import { afterEach, expect, it, vi } from 'vitest';
import { ana, mia, mockApi, renderWithProviders } from '@test/world';
import { RefsInput } from './RefInput';

afterEach(() => {
  vi.unstubAllGlobals();
});

function Watchers({ onChange }: { onChange: (ids: string[]) => void }) {
  const [value, setValue] = useState<string[]>([]);
  return (
    <RefsInput
      label="Watchers"
      target="person"
      closesOnPick
      value={value}
      onChange={(next) => {
        setValue(next);
        onChange(next);
      }}
    />
  );
}

async function open(rows: unknown[]) {
  mockApi({ 'GET /people': { rows, total: rows.length }, 'GET /records/p-ana': ana, 'GET /records/p-mia': mia });
  const chosen = vi.fn();
  await renderWithProviders(<Watchers onChange={chosen} />);
  return chosen;
}

const field = () => screen.getByRole('combobox', { name: 'Watchers' });

it.each(['Tab', 'Enter'])('selects the only match on %s', async (key) => {
  const chosen = await open([{ ...ana, fields: {} }]);
  await userEvent.type(field(), 'ana');
  await userEvent.keyboard(`{${key}}`);
  await waitFor(() => {
    expect(chosen).toHaveBeenCalledExactlyOnceWith(['p-ana']);
    expect(field()).toHaveValue('');
  });
});

it('selects on Enter the option whose name starts with the typed text', async () => {
  const chosen = await open([
    { ...ana, fields: {} },
    { ...mia, fields: {} },
  ]);
  await userEvent.type(field(), 'mi{Enter}');
  await waitFor(() => {
    expect(chosen).toHaveBeenCalledExactlyOnceWith(['p-mia']);
  });
});

it('keeps ambiguous text on Tab and shows an error', async () => {
  const chosen = await open([
    { ...ana, fields: {} },
    { ...mia, fields: {} },
  ]);
  await userEvent.type(field(), 'a');
  await userEvent.tab();
  expect(await screen.findByText('Select a match for “a” or clear the field.')).toBeVisible();
  expect(field()).toHaveValue('a');
  expect(chosen).not.toHaveBeenCalled();
});

it('closes the list after a pick, and opens it again on typing', async () => {
  const chosen = await open([
    { ...ana, fields: {} },
    { ...mia, fields: {} },
  ]);
  await userEvent.click(field());
  await userEvent.click(await screen.findByText(ana.title));
  expect(chosen).toHaveBeenCalledExactlyOnceWith(['p-ana']);
  expect(field()).toHaveAttribute('aria-expanded', 'false');
  await userEvent.keyboard('m');
  expect(field()).toHaveAttribute('aria-expanded', 'true');
});
