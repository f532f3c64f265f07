import { screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import type { ApprovalView } from '@/bridge/api.gen';
import { mia, mockApi, renderWithProviders } from '@test/world';
import { ApprovalCard } from './ApprovalCard';

it.each([
  { outcome: 'waiting', open: true, text: 'has not responded yet' },
  { outcome: 'approved', open: true, text: 'is no longer required' },
  { outcome: 'refused', open: false, text: 'is no longer required' },
  { outcome: 'waiting', open: false, text: 'is no longer required' },
] as const)('says that an approver without a vote $text ($outcome, open: $open)', async ({ outcome, open, text }) => {
  mockApi({});
  const groups = [{ label: 'CAB', needed: 1, yes: 0, outcome, people: [{ person: mia }] }];
  const approval: ApprovalView = { round: 'round', outcome, open, may: false, late: 0, groups };
  await renderWithProviders(<ApprovalCard id="r1" approval={approval} />);
  expect(await screen.findByRole('listitem')).toHaveTextContent(`Mia Schneider ${text}`);
});

it('shows a group under the label that its site gave it', async () => {
  mockApi({});
  const groups: ApprovalView['groups'] = [
    { label: 'A colleague', needed: 1, yes: 0, outcome: 'waiting', people: [{ person: mia }] },
  ];
  const approval: ApprovalView = { round: 'round', outcome: 'waiting', open: true, may: false, late: 0, groups };
  await renderWithProviders(<ApprovalCard id="r1" approval={approval} />);
  expect(await screen.findByText('A colleague · 0 of 1 approved')).toBeVisible();
});

it.each([
  { outcome: 'waiting', needsOther: true, shown: true },
  { outcome: 'waiting', needsOther: false, shown: false },
  { outcome: 'refused', needsOther: true, shown: false },
] as const)('asks for another approver: $shown ($outcome, $needsOther)', async ({ outcome, needsOther, shown }) => {
  mockApi({});
  const groups = [{ label: 'CAB', needed: 2, yes: 1, outcome, people: [{ person: mia }] }];
  const approval: ApprovalView = { round: 'round', outcome, open: true, may: false, late: 0, groups, needsOther };
  await renderWithProviders(<ApprovalCard id="r1" approval={approval} />);
  await screen.findByRole('listitem');
  expect(screen.queryByText(/The implementer’s approval is not enough/) !== null).toBe(shown);
});

it('never counts more approvals than were needed', async () => {
  mockApi({});
  const people = [{ person: mia }, { person: { ...mia, id: 'other' } }];
  const groups: ApprovalView['groups'] = [{ label: 'CAB', needed: 1, yes: 2, outcome: 'approved', people }];
  const approval: ApprovalView = { round: 'round', outcome: 'approved', open: true, may: false, late: 0, groups };
  await renderWithProviders(<ApprovalCard id="r1" approval={approval} />);
  expect(await screen.findByText(/2 of 2 approved/)).toBeVisible();
});
