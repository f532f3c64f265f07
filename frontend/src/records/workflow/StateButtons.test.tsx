import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import type { Step } from '@/bridge/api.gen';
import { useRecordEdits } from '@/state/edits';
import { field, program, record, show } from '@test/world';
import { StateButtons } from './StateButtons';

afterEach(() => {
  vi.unstubAllGlobals();
});

const stage = field('stage', { rule: 'state', value: 'live', display: 'Live' });
const step = (to: string, label: string): Step => ({ to, label, allowed: true, required: [] });

function Service({ next }: { next: Step[] }) {
  return (
    <StateButtons
      record={record([stage])}
      field={stage}
      next={next}
      edits={useRecordEdits('r1')}
      label={(_to, name) => name}
    />
  );
}

async function open(next: Step[]) {
  const asked = program({ 'POST /records/r1/changes': record([stage]) });
  await show(<Service next={next} />);
  return () => asked.filter((one) => one.method === 'POST').length;
}

it('takes one step for a double click, and for two quick ones', async () => {
  const steps = await open([step('pipeline', 'Back to the pipeline')]);
  const button = screen.getByRole('button', { name: 'Back to the pipeline' });
  await userEvent.dblClick(button);
  await waitFor(() => {
    expect(steps()).toBe(1);
  });
  await waitFor(() => {
    expect(button).toBeEnabled();
  });
  button.click();
  button.click();
  await waitFor(() => {
    expect(button).toBeEnabled();
  });
  expect(steps()).toBe(2);
});

it('asks before something is retired, which is never the main button', async () => {
  const steps = await open([step('retired', 'Retire'), step('pipeline', 'Back to the pipeline')]);
  const retire = screen.getByRole('button', { name: 'Retire' });
  expect(retire).toHaveAttribute('data-variant', 'default');
  await userEvent.click(retire);
  expect(steps()).toBe(0);
  expect(screen.getByRole('group', { name: 'This takes it out of use for everyone.' })).toBeVisible();
  await userEvent.click(screen.getByRole('button', { name: 'Retire' }));
  await waitFor(() => {
    expect(steps()).toBe(1);
  });
});

it('takes one step for a double click in the form that it asks with', async () => {
  const asking = step('live', 'Put live');
  asking.required = [{ name: 'provider', label: 'Provider', type: 'text' }] as unknown as Step['required'];
  const steps = await open([asking]);
  await userEvent.dblClick(screen.getByRole('button', { name: 'Put live' }));
  const dialog = await screen.findByRole('dialog');
  await userEvent.type(within(dialog).getByRole('textbox'), 'Acme');
  expect(steps()).toBe(0);
  await userEvent.dblClick(within(dialog).getByRole('button', { name: /live/i }));
  await waitFor(() => {
    expect(screen.queryByRole('dialog')).toBeNull();
  });
  expect(steps()).toBe(1);
});
