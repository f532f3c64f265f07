import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { mockApi, renderWithProviders } from '@test/world';
import { EncryptionBanner } from './EncryptionBanner';

afterEach(() => {
  vi.unstubAllGlobals();
});

it('tells the user of an unencrypted computer where to encrypt it, until that is dismissed', async () => {
  mockApi({ 'GET /setup': { ready: true, version: '1', dataFolder: '/data', zone: 'UTC', unencrypted: true } });
  await renderWithProviders(<EncryptionBanner />, { at: '/my-work' });
  expect(await screen.findByRole('region', { name: 'Encryption' })).toHaveTextContent('is not encrypted');
  expect(screen.getByRole('link', { name: 'Encrypt data' })).toHaveAttribute('href', '/settings');
  await userEvent.click(screen.getByRole('button', { name: 'Remind me later' }));
  expect(screen.queryByRole('region', { name: 'Encryption' })).toBeNull();
});
