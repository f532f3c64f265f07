import { screen } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { renderWithProviders } from '@test/world';
import { InitialSync } from './InitialSync';

describe('the initial sync', () => {
  it.each([
    [{ records: 0, of: 100_502, perSecond: 0, secondsLeft: 0 }, '0 of 100,502 records downloaded'],
    [
      { records: 63_400, of: 100_502, perSecond: 21_000, secondsLeft: 2 },
      '63,400 of 100,502 records downloaded · 21,000 per second, 2 s left',
    ],
    [
      { records: 100_502, of: 100_502, perSecond: 21_000, secondsLeft: 0 },
      'All records are downloaded. Their history is still syncing.',
    ],
  ])('with %j says "%s"', async (arrival, text) => {
    await renderWithProviders(<InitialSync progress={arrival} />);
    expect(screen.getByText(text)).toBeVisible();
  });
});
