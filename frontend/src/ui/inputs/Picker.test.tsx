import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { useState } from 'react';
import { describe, expect, it, vi } from 'vitest';
import { renderWithProviders } from '@test/world';
import { type FallbackAction, Picker, pickerSearchText } from './Picker';
import { rankByLabel, filterOptions, findUnambiguousMatch, findSoleOptionMatch } from './pickerOptions';

const channels = ['Phone', 'Web form', 'Person at the desk', 'E-mail'].map((label) => ({
  value: label.toLowerCase(),
  label,
}));

function Channel({
  onChange,
  onLeftOpen,
  fallbackAction,
  settled = true,
}: {
  onChange: (value: string | null) => void;
  onLeftOpen?: (typed: string) => void;
  fallbackAction?: FallbackAction;
  settled?: boolean;
}) {
  const [typed, setTyped] = useState<string | null>(null);
  const [value, setValue] = useState<string | null>(null);
  const choose = (next: string | null) => {
    setValue(next);
    onChange(next);
  };
  return (
    <Picker
      label="Channel"
      value={value}
      display=""
      typed={typed}
      onTyped={setTyped}
      options={settled ? filterOptions(channels, pickerSearchText(value, '', typed)) : []}
      settled={settled}
      onChange={choose}
      onLeftOpen={onLeftOpen}
      fallbackAction={fallbackAction}
    />
  );
}

const field = () => screen.getByRole('combobox', { name: 'Channel' });

describe('matching typed text to an option', () => {
  const named = (...labels: string[]) => labels.map((label) => ({ value: label, label }));
  const weiss = named('Jörg Weiß', 'Add “…” to People');

  it.each(['jörg weiß', 'Jorg Weiss', 'joerg weiss'])('matches the spelling %s', (typed) => {
    expect(findUnambiguousMatch(typed, weiss)?.value).toBe('Jörg Weiß');
  });

  it('prefers the exact spelling when two options differ only by an accent', () => {
    expect(findUnambiguousMatch('Muller', named('Müller', 'Muller'))?.value).toBe('Muller');
    expect(findUnambiguousMatch('mueller', named('Müller', 'Muller'))?.value).toBe('Müller');
    expect(findUnambiguousMatch('mülle', named('Müller', 'Muller'))).toBeUndefined();
  });

  it('prefers the only prefix match to creating a new record', () => {
    expect(findSoleOptionMatch('weiss jo', named('Jörg Weiß'))?.value).toBe('Jörg Weiß');
    expect(
      findSoleOptionMatch('Hugo', [{ value: 'h', label: 'Hugo Marchand (inactive)', left: true }]),
    ).toBeUndefined();
    expect(findSoleOptionMatch('Jonas Wober', named('Jonas Weber'))).toBeUndefined();
    expect(findSoleOptionMatch('Jonas', named('Jonas Weber', 'Jonas Weiß'))).toBeUndefined();
  });
});

describe('Picker', () => {
  it('selects the first match on Enter', async () => {
    const chosen = vi.fn();
    await renderWithProviders(<Channel onChange={chosen} />);
    await userEvent.type(field(), 'p');
    expect(screen.getAllByRole('option').map((one) => one.textContent)).toEqual(['Phone', 'Person at the desk']);
    await userEvent.keyboard('{Enter}');
    expect(chosen).toHaveBeenCalledExactlyOnceWith('phone');
    expect(field()).toHaveValue('Phone');
  });

  it('highlights the first option on the arrow key that opens the list, and the second on the next', async () => {
    const chosen = vi.fn();
    await renderWithProviders(<Channel onChange={chosen} />);
    await userEvent.tab();
    await userEvent.keyboard('{ArrowDown}{Enter}');
    expect(chosen).toHaveBeenLastCalledWith('phone');
    await userEvent.keyboard('{ArrowDown}{ArrowDown}{Enter}');
    expect(chosen).toHaveBeenLastCalledWith('web form');
  });

  it('selects an unambiguous match on Tab and keeps ambiguous text', async () => {
    const [chosen, open] = [vi.fn(), vi.fn()];
    await renderWithProviders(<Channel onChange={chosen} onLeftOpen={open} />);
    await userEvent.type(field(), 'P');
    await userEvent.tab();
    expect(field()).toHaveValue('P');
    expect(open).toHaveBeenCalledExactlyOnceWith('P');
    expect(screen.getByText('Select a match for “P” or clear the field.')).toBeVisible();
    await userEvent.type(field(), 'ho');
    await userEvent.tab();
    expect(chosen).toHaveBeenCalledExactlyOnceWith('phone');
    expect(field()).toHaveValue('Phone');
  });

  it('offers the fallback action for text that is not in the list', async () => {
    const take = vi.fn();
    await renderWithProviders(
      <Channel onChange={vi.fn()} fallbackAction={{ label: (typed) => `Add ${typed}`, run: take }} />,
    );
    await userEvent.type(field(), 'phone');
    expect(screen.queryByRole('option', { name: 'Add phone' })).toBeNull();
    await userEvent.clear(field());
    await userEvent.type(field(), 'Carrier pigeon');
    expect(screen.getByRole('option', { name: 'Add Carrier pigeon' })).toBeVisible();
    await userEvent.tab();
    expect(take).toHaveBeenCalledExactlyOnceWith('Carrier pigeon');
  });

  it('selects the only prefix match on Tab instead of the fallback action', async () => {
    const [take, chosen] = [vi.fn(), vi.fn()];
    await renderWithProviders(
      <Channel onChange={chosen} fallbackAction={{ label: (typed) => `Add ${typed}`, run: take }} />,
    );
    await userEvent.type(field(), 'person at');
    expect(screen.getByRole('option', { name: 'Add person at' })).toBeVisible();
    await userEvent.tab();
    expect(field()).toHaveValue('Person at the desk');
    expect(chosen).toHaveBeenCalledExactlyOnceWith('person at the desk');
    expect(take).not.toHaveBeenCalled();
  });

  it('defers Enter until the options reflect the typed text', async () => {
    const chosen = vi.fn();
    function Late() {
      const [settled, setSettled] = useState(false);
      return (
        <>
          <Channel onChange={chosen} settled={settled} />
          <button
            type="button"
            onMouseDown={(event) => {
              event.preventDefault();
            }}
            onClick={() => {
              setSettled(true);
            }}
          >
            arrive
          </button>
        </>
      );
    }
    await renderWithProviders(<Late />);
    await userEvent.type(field(), 'mail{Enter}');
    expect(chosen).not.toHaveBeenCalled();
    await userEvent.click(screen.getByRole('button', { name: 'arrive' }));
    expect(chosen).toHaveBeenCalledExactlyOnceWith('e-mail');
  });
});

it('ranks name matches before other search results', () => {
  const found = ['Backup and restore', 'File storage'].map((label) => ({ value: label, label }));
  expect(rankByLabel(found, 'file st').map(({ label }) => label)).toEqual(['File storage', 'Backup and restore']);
});
