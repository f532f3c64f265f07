import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import type { KindDetail, Transition } from '@/bridge/api.gen';
import { textsIn } from '@/lib/i18n';
import { useRecordEdits } from '@/state/edits';
import { ana, makeField, makeTicket, mockApi, renderWithProviders } from '@test/world';
import { BulkEdit } from '../list/BulkEdit';
import { BulkMacro } from '../list/BulkMacro';
import { MacroButton } from '../macros/MacroButton';
import { TransitionForm } from '../workflow/TransitionForm';

const hr = { id: 't-hr', title: 'HR', kind: 'team' };
const category = { ...makeField('category', { type: 'choice' }), choices: [{ key: 'security', label: 'Security' }] };
const ticket = makeTicket({}, [category]);
const macro = { key: 'escalate', label: 'Escalate', kinds: ['incident'], says: [], category: 'security' };
const warning = 'Tickets in this category are restricted to HR.';
const bulk = { target: { records: [ticket.id] }, labels: textsIn('en').records, submit: () => Promise.resolve() };

const mockSite = () =>
  mockApi({
    'GET /meta': { kinds: [{ name: 'incident', fields: [category] }], sites: [] },
    'GET /macros': { macros: [macro] },
    'GET /restriction': { default: hr },
    'GET /teams/t-hr/readers': { team: hr, members: [ana], isMember: false },
    'POST /records/changes': { changed: 1, same: 0, reasons: [], edits: [], fields: [] },
  });

async function choose(field: RegExp, option: string) {
  await userEvent.click(await screen.findByRole('combobox', { name: field }));
  await userEvent.click(await screen.findByRole('option', { name: option, hidden: true }));
}

it('applies a macro whose category restricts the ticket only after a confirmation', async () => {
  const requests = mockSite();
  const sent = () => requests.filter(({ method }) => method === 'POST').map(({ body }) => body);
  await renderWithProviders(<MacroButton record={ticket} />);
  await userEvent.click(await screen.findByRole('button'));
  await userEvent.click(await screen.findByRole('button', { name: /Escalate/ }));
  expect(await screen.findByText(warning)).toBeInTheDocument();
  expect(sent()).toEqual([]);
  await userEvent.click(screen.getByRole('button', { name: 'Apply macro and restrict' }));
  await waitFor(() => {
    expect(sent()).toMatchObject([{ macro: 'escalate' }]);
  });
});

it('warns in the preview of a macro for several tickets', async () => {
  mockSite();
  await renderWithProviders(<BulkMacro macros={[macro]} {...bulk} />);
  await userEvent.click(await screen.findByRole('button', { name: /Escalate/ }));
  expect(await screen.findByText(warning)).toBeInTheDocument();
});

it('warns in the form of a transition', async () => {
  mockSite();
  const next: Transition = {
    to: 'resolved',
    label: 'Resolve',
    allowed: true,
    required: [{ ...category, required: true }],
  };
  function Form() {
    return (
      <TransitionForm
        record={ticket}
        from="new"
        next={next}
        edits={useRecordEdits(ticket.id)}
        close={() => undefined}
      />
    );
  }
  await renderWithProviders(<Form />);
  expect(screen.queryByText(warning)).toBeNull();
  await choose(/Category/, 'Security');
  expect(await screen.findByText(warning)).toBeInTheDocument();
});

it('warns when a status change of several tickets asks for a category', async () => {
  mockSite();
  const kind = {
    name: 'incident',
    fields: [makeField('status', { type: 'choice', rule: 'state' }), category],
    states: [
      { key: 'new', label: 'New', steps: [{ to: 'resolved', required: ['category'] }] },
      { key: 'resolved', label: 'Resolved', steps: [] },
    ],
  } as unknown as KindDetail;
  await renderWithProviders(<BulkEdit otherKinds={[]} kind={kind} {...bulk} />);
  await choose(/Field/, 'Status');
  await choose(/Status/, 'Resolved');
  await choose(/Category/, 'Security');
  expect(await screen.findByText(warning)).toBeInTheDocument();
});
