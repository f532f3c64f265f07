import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { mockApi, renderWithProviders } from '@test/world';
import { BackgroundJobs } from './BackgroundJobs';

afterEach(() => {
  vi.unstubAllGlobals();
});

it('shows why a job failed, and its new result after a retry', async () => {
  const job = { name: 'retention', label: 'Unattended retention', lastRun: '2026-03-01T08:00:00Z' };
  const waiting = { name: 'discovery', label: 'Network discovery' };
  mockApi({
    'GET /background-jobs': { jobs: [{ ...job, cause: 'The disk is full.' }, waiting] },
    'POST /background-jobs/retention/run': { jobs: [job, waiting] },
  });
  await renderWithProviders(<BackgroundJobs />);
  expect(await screen.findByText('Failed: The disk is full.')).toBeVisible();
  expect(screen.getByRole('row', { name: /^Network discovery/ })).toHaveTextContent('Not run yet');
  await userEvent.click(screen.getByRole('button', { name: 'Retry job: Unattended retention' }));
  expect(await screen.findByText('Succeeded')).toBeVisible();
  expect(screen.queryByRole('button')).toBeNull();
});

it('lists a failed job of another node first, without a retry', async () => {
  const own = { name: 'purge', label: 'Purge', lastRun: '2026-03-01T08:00:00Z' };
  mockApi({ 'GET /background-jobs': { jobs: [own, { ...own, node: 'n1', label: 'Purge on N1', cause: 'No room.' }] } });
  await renderWithProviders(<BackgroundJobs />);
  expect((await screen.findAllByRole('row', { name: /^Purge/ }))[0]).toHaveTextContent(/on N1.*No room/);
  expect(screen.queryByRole('button')).toBeNull();
});
