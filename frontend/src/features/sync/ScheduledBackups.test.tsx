import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { mockApi, renderWithProviders } from '@test/world';
import type { BackupStatus } from '@/bridge/api.gen';
import { ScheduledBackups } from './ScheduledBackups';

const status: BackupStatus = {
  enabled: true,
  running: false,
  zone: 'Europe/Paris',
  problem: '',
  next: '2020-01-01T01:00:00Z',
  schedule: {
    at: '02:00',
    everyHours: 24,
    keep: { last: 3, daily: 7, weekly: 4, monthly: 12 },
    target: { location: 's3://backups/lyon', endpoint: 'https://s3.example.com', accessKey: 'ID' },
  },
};

afterEach(() => {
  vi.unstubAllGlobals();
});

it('asks for the secret again when the endpoint is edited', async () => {
  mockApi({ 'GET /backups/schedule': status });
  await renderWithProviders(<ScheduledBackups isNode editing setEditing={() => {}} />);
  expect(await screen.findByLabelText(/^Bucket and/)).toHaveValue('backups/lyon');
  expect(screen.getByLabelText(/^Secret access key/)).not.toBeRequired();
  await userEvent.type(screen.getByLabelText(/^Endpoint/), 'x');
  expect(screen.getByLabelText(/^Secret access key/)).toBeRequired();
});

it('shows a failure in the dialog until the next attempt', async () => {
  mockApi({ 'GET /backups/schedule': status });
  await renderWithProviders(<ScheduledBackups isNode editing setEditing={() => {}} />);
  const save = await screen.findByRole('button', { name: 'Save schedule' });
  const dialog = within(screen.getByRole('dialog'));
  await userEvent.click(save);
  expect(await dialog.findByRole('alert')).not.toBeEmptyDOMElement();
  mockApi({ 'GET /backups/schedule': status, 'PUT /backups/schedule': status });
  await userEvent.click(save);
  expect(dialog.queryByRole('alert')).toBeNull();
});
