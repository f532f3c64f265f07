import { screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { renderWithProviders } from '@test/world';
import { UploadProgress } from './ExchangeScreen';

it('shows the upload progress in human-readable sizes', async () => {
  await renderWithProviders(
    <UploadProgress
      upload={{ name: 'log.csv', sent: 2_100_000, total: 8_000_000, rate: 590_000, stop: new AbortController() }}
    />,
  );
  expect(screen.getByText('2.1 of 8 MB · 590 kB per second · about 10 s left')).toBeVisible();
});
