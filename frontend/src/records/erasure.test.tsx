import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import type { HistoryEntry, FieldView } from '@/bridge/api.gen';
import { useRecordEdits } from '@/state/edits';
import { ana, mockApi, renderWithProviders } from '@test/world';
import { LongText } from './fields/LongText';
import { EditLine } from './page/History';

const row = (part: Partial<HistoryEntry>): HistoryEntry => ({
  edit: 'e1',
  commit: '7',
  at: '2026-03-10T11:30:00Z',
  by: ana,
  device: { id: 'd1', name: 'laptop' },
  action: 'reply',
  field: 'replies',
  label: 'Replies',
  from: null,
  to: null,
  result: 'applied',
  ...part,
});

afterEach(() => {
  vi.unstubAllGlobals();
});

it('shows an erasure and its reason in the history without presenting the reason as the content', async () => {
  await renderWithProviders(
    <ul>
      <EditLine rows={[row({ action: 'redact', to: 'It held a password.' })]} />
      <EditLine rows={[row({ to: '[removed]', toDisplay: '[removed]' })]} />
    </ul>,
    { language: 'de' },
  );
  const [removal, reply] = screen.getAllByRole('listitem');
  expect(removal).toHaveTextContent('hat endgültig gelöscht: Antwort');
  expect(removal).toHaveTextContent('GrundIt held a password.');
  expect(reply).toHaveTextContent('Endgültig gelöscht');
  expect(reply).not.toHaveTextContent('[removed]');
});

it('opens an empty editor for an erased text', async () => {
  mockApi({ 'GET /me': { person: ana, site: 'LYO', may: {} } });
  const field: FieldView = {
    name: 'description',
    label: 'Description',
    type: 'markdown',
    rule: 'text',
    value: '[removed]',
    seen: ['e1'],
    pending: false,
    conflicts: [],
  };
  function Text() {
    return <LongText recordId="r1" field={field} edits={useRecordEdits('r1')} placeholder="Add a description" />;
  }
  await renderWithProviders(<Text />);
  expect(screen.getByText('Permanently erased')).toBeVisible();
  await userEvent.click(screen.getByRole('button', { name: 'Edit: Description' }));
  expect(screen.getByRole('textbox', { name: 'Description' })).toHaveValue('');
});
