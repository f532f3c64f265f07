import { screen } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import type { TicketView } from '@/bridge/api.gen';
import { draftsOf, dropDraft, readDraft, writeDraft } from '@/state/drafts';
import { ana, makeTicket, meta, mockApi, renderWithProviders } from '@test/world';
import { TicketScreen } from './TicketScreen';

const earlier = (id: string) => ({ id, kind: 'incident', title: 'VPN down' });

async function open(ticket: Partial<TicketView>, more: Record<string, unknown> = {}) {
  mockApi({
    'GET /tickets/r1': makeTicket(ticket),
    'GET /meta': meta,
    'GET /me': { person: ana, site: 'LYO', may: { 'ticket.edit': true } },
    ...more,
  });
  await renderWithProviders(<TicketScreen id="r1" focus="" />);
}

afterEach(() => {
  for (const { key } of draftsOf('')) dropDraft(key);
  vi.unstubAllGlobals();
});

it('shows the note that was typed before a conversion and a move', async () => {
  writeDraft('r3/note', { item: 'item', text: 'Ask the carrier' });
  await open(
    { movedFrom: { code: 'BER', name: 'Berlin', ticket: earlier('r2') } },
    { 'GET /tickets/r2': makeTicket({ id: 'r2', convertedFrom: [earlier('r3')] }) },
  );
  expect(await screen.findByText('Ask the carrier')).toBeInTheDocument();
  expect(readDraft('r3/note')).toBeUndefined();
});

it('keeps what was typed both before and after a conversion', async () => {
  writeDraft('r2/reply', { item: 'before', text: 'Before' });
  writeDraft('r1/reply', { item: 'after', text: 'After' });
  await open({ convertedFrom: [earlier('r2')] });
  await screen.findByText(/Before/);
  expect(readDraft('r1/reply')).toMatchObject({ text: 'After\n\nBefore' });
});

it('points to the reply of a merged ticket, and does not address it to another requester', async () => {
  writeDraft('r2/reply', { item: 'item', text: 'Dear Otto' });
  await open({ merged: [earlier('r2')] });
  expect(await screen.findByText('Open your unsent draft')).toBeInTheDocument();
  expect(readDraft('r1/reply')).toBeUndefined();
  expect(readDraft('r2/reply')).toMatchObject({ text: 'Dear Otto' });
});
