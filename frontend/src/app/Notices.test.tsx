import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { mockApi, renderWithProviders } from '@test/world';
import { Notices } from './Notices';

afterEach(() => {
  vi.unstubAllGlobals();
});

it("shows a notice about this device's data until it is dismissed", async () => {
  mockApi({
    'GET /sync': {
      state: 'up_to_date',
      notices: [{ name: 'configuration', ok: false, sentence: 'Einige Konfigurationsdateien waren beschädigt.' }],
    },
  });
  await renderWithProviders(<Notices />, { language: 'de' });
  const notice = await screen.findByRole('region', { name: 'Hinweis zu den Daten dieses Geräts' });
  expect(notice).toHaveTextContent('Einige Konfigurationsdateien waren beschädigt');
  await userEvent.click(screen.getByRole('button', { name: 'Diesen Hinweis ausblenden' }));
  expect(notice).not.toBeInTheDocument();
});
