import { screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { mockApi, renderWithProviders } from '@test/world';
import { AlertLog } from './AlertLog';

it('shows a page without a recipient as failed, with its cause', async () => {
  const line = { event: 'failed', isUpdate: false, reason: 'Nobody is on call.', at: new Date().toISOString() };
  mockApi({ 'GET /records/i/alert-log': () => ({ lines: [line] }) });
  await renderWithProviders(<AlertLog id="i" mayBePaged={false} />);
  expect(await screen.findByRole('listitem')).toHaveTextContent(
    /Page to the person on call.*Nobody is on call.*Failed/,
  );
  expect(screen.queryByText(/retried automatically/)).toBeNull();
});
