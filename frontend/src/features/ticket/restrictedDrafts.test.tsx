import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { readDraft, writeDraft } from '@/state/drafts';
import { makeRecord, mockApi, renderWithProviders } from '@test/world';
import { TicketScreen } from './TicketScreen';

it('lets an outsider read, copy and discard their own drafts of a ticket that has been restricted', async () => {
  const user = userEvent.setup();
  const failure = { code: 'restricted', detail: 'Restricted.', record: makeRecord([], { placeholder: true }) };
  mockApi({ 'GET /tickets/r1': () => new Response(JSON.stringify(failure), { status: 403 }) });
  writeDraft('r1/description', { value: 'My wording', before: 'Earlier wording', seen: ['edit'] });
  writeDraft('r1/reply', { item: 'item', text: 'Dear Eva' });
  writeDraft('r2/reply', { item: 'other', text: 'Another ticket' });
  await renderWithProviders(<TicketScreen id="r1" focus="title" />);
  expect(await screen.findByRole('textbox', { name: 'Reply' })).toHaveValue('Dear Eva');
  expect(screen.getByRole('textbox', { name: 'Unsaved text' })).toHaveValue('My wording');

  const other = screen.getAllByRole('textbox').indexOf(screen.getByRole('textbox', { name: 'Unsaved text' }));
  await user.click(screen.getAllByRole('button', { name: 'Discard draft' })[other] ?? document.body);
  expect(readDraft('r1/description')).toBeUndefined();
  expect(screen.getByRole('textbox')).toHaveValue('Dear Eva');
  await user.click(screen.getByRole('button', { name: 'Copy' }));
  expect(await navigator.clipboard.readText()).toBe('Dear Eva');
});
