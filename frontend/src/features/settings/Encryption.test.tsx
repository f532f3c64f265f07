import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { errorResponse, mockApi, renderWithProviders } from '@test/world';
import { Encryption } from './Encryption';

afterEach(() => {
  vi.unstubAllGlobals();
});

it('encrypts existing data with a passphrase where there is no keyring, and shows the recovery code', async () => {
  const setup = { ready: true, version: '1', dataFolder: '/data', zone: 'UTC', unencrypted: true };
  const requests = mockApi({
    'GET /setup': () => setup,
    'POST /setup/encryption': ({ body }: { body: unknown }) => {
      if (!JSON.stringify(body).includes('a horse, correctly'))
        return errorResponse(422, 'keyring_missing', 'Set HOLDFAST_PASSPHRASE.');
      setup.unencrypted = false;
      return { ...setup, recovery: 'ABCD-EFGH' };
    },
    'POST /setup/secrets/written': {},
  });
  await renderWithProviders(<Encryption />);
  await userEvent.click(await screen.findByRole('button', { name: 'Encrypt data' }));
  await userEvent.click(within(await screen.findByRole('dialog')).getByRole('button', { name: 'Encrypt data' }));
  expect(await screen.findByText(/Choose a passphrase instead/)).toBeInTheDocument();
  await userEvent.type(screen.getByLabelText('Passphrase'), 'a horse, correctly');
  await userEvent.type(screen.getByLabelText('Confirm passphrase'), 'a horse, correctly{Enter}');
  expect(await screen.findByRole('status', { name: 'Recovery code' })).toHaveTextContent('ABCD-EFGH');
  expect(screen.getByRole('button', { name: 'Finish' })).toBeDisabled();
  await userEvent.click(screen.getByRole('checkbox', { name: 'I have written it down' }));
  await userEvent.click(screen.getByRole('button', { name: 'Finish' }));
  await waitFor(() => {
    expect(requests.map(({ path }) => path)).toContain('/setup/secrets/written');
  });
  expect(await screen.findByText('The data on this computer is encrypted.')).toBeInTheDocument();
});
