import { screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import type { HistoryEntry } from '@/bridge/api.gen';
import { ana, renderWithProviders } from '@test/world';
import { EditLine } from './History';

const row = (part: Partial<HistoryEntry>): HistoryEntry => ({
  edit: 'e1',
  commit: '7',
  at: '2026-03-10T11:30:00Z',
  by: ana,
  device: { id: 'd1', name: 'laptop' },
  action: 'refuse',
  field: 'votes',
  label: 'Votes',
  from: null,
  to: null,
  toDisplay: 'No budget',
  result: 'applied',
  ...part,
});

it('says who approved or rejected, and gives the reason once', async () => {
  const reason = row({ field: 'reject_reason', label: 'Rejection reason', to: 'No budget' });
  const approvers = row({ action: 'approve', field: 'deciders', label: 'Approvers', toDisplay: 'Mia' });
  await renderWithProviders(
    <ul>
      <EditLine rows={[row({ commit: null }), row({ commit: null })]} withRecord />
      <EditLine rows={[row({}), reason]} />
      <EditLine rows={[row({ action: 'approve', toDisplay: '' }), approvers]} />
    </ul>,
  );
  const [provisional, committed, approved] = screen.getAllByRole('listitem');
  expect(provisional).toHaveTextContent(/ rejected \(provisional\).*ReasonNo budget$/);
  expect(committed).toHaveTextContent(/ rejected.*Rejection reasonNo budget$/);
  expect(committed?.textContent.match(/No budget|Votes|provisional/g)).toEqual(['No budget']);
  expect(approved).toHaveTextContent(`${ana.title} approved`);
});

it('does not describe reading a mention as a change', async () => {
  const read = row({ action: 'seen', field: 'mentioned', label: 'Mentioned', fromDisplay: ana.title, toDisplay: '' });
  await renderWithProviders(<EditLine rows={[read]} />);
  expect(screen.getByRole('listitem')).toHaveTextContent(`${ana.title} read the mention`);
  expect(screen.getByRole('listitem')).not.toHaveTextContent('Mentioned');
});

it.each([
  ['software', 'Office|2024|Pro|Fenwick, Tunnel Client|5.2.1', 'Office 2024 Pro (Fenwick), Tunnel Client 5.2.1'],
  ['figure_by', 'time', 'Time'],
])('shows the stored text of %s in readable form', async (field, toDisplay, shown) => {
  await renderWithProviders(<EditLine rows={[row({ action: 'edit', field, label: 'Field', toDisplay })]} />);
  expect(screen.getByText(shown)).toBeVisible();
});
