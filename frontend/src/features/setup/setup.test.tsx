import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { errorResponse, mockApi, renderWithProviders } from '@test/world';
import { FirstRun } from './FirstRun';
import { Unlock } from './Unlock';
import { RecoverySecrets } from './RecoverySecrets';

const setup = { ready: false, version: '1', dataFolder: '/data', zone: '' };

const posts = (requests: ReturnType<typeof mockApi>) => requests.filter(({ method }) => method === 'POST');

afterEach(() => {
  vi.unstubAllGlobals();
});

describe('the first run', () => {
  it('starts a site by keyboard', async () => {
    const requests = mockApi({ 'POST /setup/site': { ...setup, ready: true, unwritten: true } });
    const ready = vi.fn();
    await renderWithProviders(<FirstRun setup={{ ...setup, zone: 'Europe/Paris' }} onReady={ready} />);
    expect(screen.getByRole('button', { name: /^Create an organisation/ })).toHaveFocus();
    await userEvent.keyboard('{Enter}');
    await userEvent.type(screen.getByRole('textbox', { name: 'Site name' }), 'Lyon');
    expect(screen.getByRole('textbox', { name: 'Site code' })).toHaveValue('LYO');
    await userEvent.type(screen.getByRole('textbox', { name: 'Your name' }), 'Ana{Enter}');
    await waitFor(() => {
      expect(ready).toHaveBeenCalledOnce();
    });
    expect(posts(requests)[0]?.body).toEqual({
      name: 'Lyon',
      code: 'LYO',
      person: 'Ana',
      zone: 'Europe/Paris',
      currency: 'USD',
      starter: true,
      modules: ['assets', 'knowledge', 'continuity'],
      language: 'en',
    });
  });

  it('shows the detected time zone and lets the person choose another one', async () => {
    const requests = mockApi({ 'POST /setup/site': { ...setup, ready: true } });
    await renderWithProviders(<FirstRun setup={{ ...setup, zone: 'America/New_York' }} onReady={() => {}} />);
    await userEvent.click(screen.getByRole('button', { name: /^Create an organisation/ }));
    await userEvent.type(screen.getByRole('textbox', { name: 'Site name' }), 'Auckland');
    const zone = screen.getByRole('combobox', { name: 'Time zone' });
    expect(zone).toHaveValue('America/New York');
    await userEvent.clear(zone);
    await userEvent.type(zone, 'Auckland{Enter}');
    expect(posts(requests)).toEqual([]);
    await userEvent.type(screen.getByRole('textbox', { name: 'Your name' }), 'Ana{Enter}');
    await waitFor(() => {
      expect(posts(requests)[0]?.body).toMatchObject({ zone: 'Pacific/Auckland' });
    });
  });

  it('starts a site in the interface language', async () => {
    const requests = mockApi({ 'POST /setup/site': { ...setup, ready: true } });
    await renderWithProviders(<FirstRun setup={setup} onReady={() => {}} />, { language: 'de' });
    await userEvent.click(screen.getByRole('button', { name: /^Organisation anlegen/ }));
    await userEvent.type(screen.getByRole('textbox', { name: 'Name des Standorts' }), 'Köln');
    const code = screen.getByRole('textbox', { name: 'Standortkürzel' });
    await userEvent.clear(code);
    await userEvent.type(code, 'cgn');
    await userEvent.type(screen.getByRole('textbox', { name: 'Ihr Name' }), 'Ana{Enter}');
    await waitFor(() => {
      expect(posts(requests)[0]?.body).toMatchObject({ language: 'de', code: 'CGN' });
    });
  });

  it('reports missing fields without calling the backend', async () => {
    const requests = mockApi({});
    await renderWithProviders(<FirstRun setup={setup} onReady={() => {}} />);
    await userEvent.click(screen.getByRole('button', { name: /^Create an organisation/ }));
    await userEvent.click(screen.getByRole('button', { name: 'Create organisation' }));
    expect(screen.getAllByText('This field is required.')).toHaveLength(2);
    expect(screen.getByText('Use 2 to 6 letters (A–Z, no accents) or digits, beginning with a letter.')).toBeVisible();
    expect(posts(requests)).toEqual([]);
  });

  it("shows an invite's error and keeps the invite text", async () => {
    mockApi({
      'POST /setup/join': () =>
        errorResponse(410, 'invite_expired', 'This invitation expired yesterday. Ask for a new one.'),
    });
    await renderWithProviders(<FirstRun setup={setup} onReady={() => {}} />);
    await userEvent.click(screen.getByRole('button', { name: /^Join with an invitation/ }));
    await userEvent.type(screen.getByRole('textbox', { name: 'Invitation' }), 'holdfast-1');
    await userEvent.click(screen.getByRole('button', { name: 'Join' }));
    expect(await screen.findByRole('alert')).toHaveTextContent(
      'This invitation expired yesterday. Ask for a new one. Error code: invite_expired',
    );
    expect(screen.getByRole('textbox', { name: 'Invitation' })).toHaveValue('holdfast-1');
  });

  it.each([true, false])('encrypts where the keyring works, unless the user declines (%s)', async (declines) => {
    const requests = mockApi({
      'GET /setup/encryption': { encrypt: true },
      'POST /setup/join': { ...setup, ready: true },
    });
    await renderWithProviders(<FirstRun setup={setup} onReady={() => {}} />);
    await userEvent.click(screen.getByRole('button', { name: /^Join with an invitation/ }));
    const box = await screen.findByRole('checkbox', { name: 'Encrypt the data on this computer', checked: true });
    if (declines) await userEvent.click(box);
    await userEvent.type(screen.getByRole('textbox', { name: 'Invitation' }), 'holdfast-1');
    await userEvent.click(screen.getByRole('button', { name: 'Join' }));
    await waitFor(() => {
      expect(posts(requests)[0]?.body).toMatchObject({ encrypt: !declines });
    });
  });

  it('keeps the form open when this computer cannot encrypt', async () => {
    mockApi({ 'POST /setup/join': () => errorResponse(422, 'keyring_missing', 'This computer has no keyring.') });
    await renderWithProviders(<FirstRun setup={setup} onReady={() => {}} />);
    await userEvent.click(screen.getByRole('button', { name: /^Join with an invitation/ }));
    await userEvent.type(screen.getByRole('textbox', { name: 'Invitation' }), 'holdfast-1');
    await userEvent.click(screen.getByRole('checkbox', { name: 'Encrypt the data on this computer' }));
    await userEvent.click(screen.getByRole('button', { name: 'Join' }));
    expect(await screen.findByRole('alert')).toHaveTextContent('Error code: keyring_missing');
    expect(screen.getByRole('checkbox', { name: 'Encrypt the data on this computer' })).toBeChecked();
  });
});

describe('a passphrase for encrypted data', () => {
  it('must be entered twice if there is no keyring, and is never saved in a draft', async () => {
    const requests = mockApi({
      'POST /setup/join': ({ body }: { body: unknown }) =>
        typeof body === 'object' && body !== null && 'passphrase' in body
          ? { ...setup, ready: true }
          : errorResponse(422, 'keyring_missing', 'Set HOLDFAST_PASSPHRASE.'),
    });
    const ready = vi.fn();
    await renderWithProviders(<FirstRun setup={setup} onReady={ready} />);
    await userEvent.click(screen.getByRole('button', { name: /^Join with an invitation/ }));
    await userEvent.type(screen.getByRole('textbox', { name: 'Invitation' }), 'holdfast-1');
    await userEvent.click(screen.getByRole('checkbox', { name: 'Encrypt the data on this computer' }));
    await userEvent.click(screen.getByRole('button', { name: 'Join' }));
    expect(await screen.findByRole('alert')).toHaveTextContent('Choose a passphrase');
    expect(screen.getByLabelText('Passphrase')).toHaveFocus();
    await userEvent.keyboard('a horse, correctly{Enter}');
    expect(screen.getByText('The passphrases do not match.')).toBeVisible();
    await userEvent.type(screen.getByLabelText('Confirm passphrase'), 'a horse, correctly{Enter}');
    await waitFor(() => {
      expect(ready).toHaveBeenCalledOnce();
    });
    const joined = requests.filter((request) => request.path === '/setup/join');
    expect(joined).toHaveLength(2);
    expect(joined[1]?.body).toMatchObject({ encrypt: true, passphrase: 'a horse, correctly' });
    expect(JSON.stringify(requests.filter((request) => request.path === '/drafts'))).not.toContain('horse');
  });

  it('unlocks the data at the next start, and a wrong one is reported', async () => {
    const requests = mockApi({
      'POST /setup/unlock': ({ body }: { body: unknown }) =>
        JSON.stringify(body).includes('a horse, correctly')
          ? { ...setup, ready: true }
          : errorResponse(422, 'passphrase_wrong', 'The passphrase in HOLDFAST_PASSPHRASE is wrong.'),
    });
    const ready = vi.fn();
    await renderWithProviders(<Unlock setup={{ ...setup, locked: 'passphrase_missing' }} onReady={ready} />);
    expect(screen.getByLabelText('Passphrase')).toHaveFocus();
    await userEvent.keyboard('a mule{Enter}');
    expect(await screen.findByRole('alert')).toHaveTextContent('The passphrase is incorrect.');
    await userEvent.clear(screen.getByLabelText('Passphrase'));
    expect(screen.queryByRole('alert')).toBeNull();
    await userEvent.keyboard('a horse, correctly{Enter}');
    await waitFor(() => {
      expect(ready).toHaveBeenCalledOnce();
    });
    expect(requests.at(-1)?.body).toEqual({ passphrase: 'a horse, correctly' });
  });

  it('can be replaced using the recovery code', async () => {
    const requests = mockApi({ 'POST /setup/unlock': { ...setup, ready: true } });
    await renderWithProviders(<Unlock setup={{ ...setup, locked: 'passphrase_missing' }} onReady={() => {}} />);
    await userEvent.click(screen.getByRole('button', { name: 'Use the recovery code' }));
    await userEvent.keyboard('AAAA-BBBB');
    await userEvent.type(screen.getByLabelText('New passphrase'), 'a mule, correctly');
    await userEvent.type(screen.getByLabelText('Confirm passphrase'), 'a mule, correctly{Enter}');
    await waitFor(() => {
      expect(requests.at(-1)?.body).toEqual({ recoveryCode: 'AAAA-BBBB', passphrase: 'a mule, correctly' });
    });
  });
});

it("clears an invite's error when another invite is pasted", async () => {
  mockApi({ 'POST /setup/join': () => errorResponse(409, 'person_known', 'Did you mean Mei Lin?') });
  await renderWithProviders(<FirstRun setup={setup} onReady={() => {}} />);
  await userEvent.click(screen.getByRole('button', { name: /^Join with an invitation/ }));
  const invite = screen.getByRole('textbox', { name: 'Invitation' });
  await userEvent.type(invite, 'holdfast-1');
  await userEvent.click(screen.getByRole('button', { name: 'Join' }));
  expect(await screen.findByRole('alert')).toHaveTextContent('Mei Lin');
  await userEvent.clear(invite);
  await userEvent.paste('holdfast-2');
  expect(screen.queryByRole('alert')).toBeNull();
});

describe('the recovery secrets', () => {
  it('are shown until the user confirms having written them down', async () => {
    const requests = mockApi({
      'GET /setup/secrets': { recoveryKey: 'HK1-AAAA' },
      'POST /setup/secrets/written': {},
    });
    const ready = vi.fn();
    await renderWithProviders(<RecoverySecrets onReady={ready} />);
    expect(await screen.findByRole('heading', { name: 'Write down the recovery key' })).toHaveFocus();
    expect(screen.getByRole('status', { name: 'Recovery key' })).toHaveTextContent('HK1-AAAA');
    expect(screen.getByRole('button', { name: 'Open Holdfast' })).toBeDisabled();
    await userEvent.tab();
    await userEvent.tab();
    await userEvent.keyboard(' ');
    expect(requests.map((request) => request.path)).toEqual(['/setup/secrets']);
    await userEvent.tab();
    await userEvent.keyboard('{Enter}');
    await waitFor(() => {
      expect(ready).toHaveBeenCalledOnce();
    });
    expect(requests.at(-1)?.path).toBe('/setup/secrets/written');
  });

  it('include the recovery code if the data folder is encrypted', async () => {
    mockApi({ 'GET /setup/secrets': { recoveryKey: 'HK1-AAAA', recoveryCode: 'CCCC-DDDD' } });
    await renderWithProviders(<RecoverySecrets onReady={() => {}} />);
    expect(await screen.findByRole('heading', { name: 'Write down your recovery details' })).toBeVisible();
    expect(screen.getByRole('status', { name: 'Recovery code' })).toHaveTextContent('CCCC-DDDD');
    expect(screen.getByRole('checkbox', { name: 'I have written both down' })).toBeVisible();
  });
});
