import { fireEvent, screen } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { renderWithProviders } from '@test/world';
import { StaffAlertForm } from './NewStaffAlertScreen';
import { Recipients } from './Recipients';

afterEach(() => {
  vi.unstubAllGlobals();
});

it('says whom a staff alert can reach, and blames no number while no channel is selected', async () => {
  const people = ['Ana', 'Ben', 'Cem'].map((name) => ({ id: name, name }));
  vi.stubGlobal('fetch', (_: string, init: { body: string }) => {
    const unreachable = init.body.includes('sms') ? people.slice(2) : people;
    const missingSites = [{ code: 'OSL', name: 'Oslo' }];
    return Promise.resolve(
      Response.json({ recipients: 3, unreachable, unassigned: 0, messages: 0, minutes: 0, missingSites }),
    );
  });
  await renderWithProviders(
    <StaffAlertForm
      options={{
        sites: [{ key: 'HAM', label: 'Hamburg' }],
        departments: [],
        services: [],
        textBytes: 300,
        channels: [{ id: 'sms', name: 'SMS', answers: 'reply', isSuggested: false }],
      }}
    />,
  );
  fireEvent.click(await screen.findByRole('combobox', { name: /^Site/ }));
  fireEvent.click(await screen.findByRole('option', { name: 'Hamburg' }));
  expect(await screen.findByText(/the records of Oslo are not on this device/)).toBeVisible();
  expect(screen.getByText('Select a channel to see who can be reached.')).toBeVisible();
  expect(screen.queryByText(/no usable number/)).toBeNull();
  fireEvent.click(screen.getByRole('checkbox', { name: 'SMS' }));
  expect(await screen.findByText(/1 recipient cannot be reached.* Cem/)).toBeVisible();
  fireEvent.change(screen.getByRole('textbox', { name: /^Title/ }), { target: { value: 'Fire' } });
  fireEvent.click(screen.getByRole('button', { name: 'Send staff alert' }));
  expect(await screen.findByText(/Send “Fire” to 2 of 3 recipients/)).toBeInTheDocument();
});

it('explains a missing name, and names the people who share a number', async () => {
  const answer = { id: 'a', choice: 'need_help' as const, at: '2026-01-05T10:00:00Z', owners: ['Ana', 'Ben'] };
  await renderWithProviders(
    <Recipients
      id="alert"
      mayAnswer={false}
      recipients={[
        { id: '1', name: '', status: 'unreached', deliveries: [], answers: [], hasAnswered: false, isMissing: true },
        { id: '2', name: 'Ana', status: 'need_help', deliveries: [], answers: [answer], hasAnswered: false },
      ]}
    />,
  );
  const row = await screen.findByRole('row', { name: /Name not on this device.*Administration → Devices/ });
  expect(row).not.toHaveTextContent('No usable number');
  expect(screen.getByText(/number of Ana, Ben/)).toBeVisible();
});
