import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { useState } from 'react';
import { expect, it } from 'vitest';
import { textsIn } from '@/lib/i18n';
import { toasts } from '@/state/toasts';
import { undoStack } from '@/state/undo';
import { ana, errorResponse, makeField, mockApi, renderWithProviders } from '@test/world';
import { BulkBar, type BulkDialog } from './BulkBar';

const hr = { id: 't-hr', title: 'HR', kind: 'team' };
const nothing = () => undefined;

it('does not offer to undo a bulk edit whose category restricted the tickets', async () => {
  mockApi({
    'GET /meta': { kinds: [{ name: 'incident', fields: [makeField('category', { type: 'choice' })] }], sites: [] },
    'GET /macros': {
      macros: [{ key: 'escalate', label: 'Escalate', kinds: ['incident'], says: [], category: 'security' }],
    },
    'GET /restriction': { default: hr },
    'GET /teams/t-hr/readers': { team: hr, members: [ana], isMember: false },
    'POST /records/changes': {
      changed: 1,
      same: 0,
      refused: 0,
      reasons: [],
      edits: [{ record: 'r1', edit: 'e1' }],
      fields: [],
    },
  });
  const { records, macros } = textsIn('en');
  await renderWithProviders(
    <BulkBar
      ids={['r1']}
      all={false}
      selectAll={nothing}
      wholeList={{ list: { kind: ['incident'] } }}
      total={1}
      kind={undefined}
      dialog="macro"
      setDialog={nothing}
      clear={nothing}
      onEdited={() => Promise.resolve()}
      bar={false}
      assigneeField={undefined}
      hasTags={false}
      labels={records}
    />,
  );
  await userEvent.click(await screen.findByRole('button', { name: /Escalate/ }));
  await screen.findByText('Tickets in this category are restricted to HR.');
  await userEvent.click(screen.getByRole('button', { name: macros.apply }));
  await waitFor(() => {
    expect(toasts.get().map(({ message }) => message)).toEqual([records.bulkDone({ count: 1 })]);
  });
  expect(toasts.get()[0]?.action).toBeUndefined();
  expect(undoStack.get().at(-1)).toEqual({ action: 'macro', done: [], restricts: true });
});

it('opens its dialog again with the typed text when the edit fails', async () => {
  const requests = mockApi({
    'GET /macros': { macros: [] },
    'POST /records/changes': () => errorResponse(503, 'busy', 'Try again.'),
  });
  const Bar = () => {
    const [dialog, setDialog] = useState<BulkDialog>('tag');
    return (
      <BulkBar
        ids={['r1']}
        all={false}
        selectAll={nothing}
        wholeList={{ list: { kind: ['incident'] } }}
        total={1}
        kind={undefined}
        dialog={dialog}
        setDialog={setDialog}
        clear={nothing}
        onEdited={() => Promise.resolve()}
        bar={false}
        assigneeField={undefined}
        hasTags
        labels={textsIn('en').records}
      />
    );
  };
  await renderWithProviders(<Bar />);
  await userEvent.type(await screen.findByRole('textbox'), 'heavy{Enter}');
  await waitFor(() => {
    expect(toasts.get().at(-1)?.message).toBe('Try again.');
  });
  expect(await screen.findByRole('textbox')).toHaveValue('heavy');
  await userEvent.type(screen.getByRole('textbox'), '{Enter}');
  await waitFor(() => {
    expect(requests.filter(({ method }) => method === 'POST')).toHaveLength(2);
  });
});
