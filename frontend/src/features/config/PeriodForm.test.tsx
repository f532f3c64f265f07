import { screen } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { mockApi, renderWithProviders } from '@test/world';
import { PeriodForm } from './PeriodForm';

afterEach(() => {
  vi.unstubAllGlobals();
});

it('marks each end that is not after its start', async () => {
  mockApi({});
  const times = ['2027-01-14', '2027-01-15 09:30', '2027-01-15 10:00', '2027-01-15'].map((to) => ({
    from: '2027-01-15 9:30',
    to,
  }));
  await renderWithProviders(<PeriodForm value={{ times }} next={[]} change={vi.fn()} />);
  const ends = screen.getAllByLabelText('To');
  expect(ends.map((end) => end.getAttribute('aria-invalid') === 'true')).toEqual([true, true, false, false]);
  expect(ends[0]).toHaveAccessibleErrorMessage('The end must be after the start.');
});
