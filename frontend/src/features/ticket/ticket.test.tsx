import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, describe, expect, it, vi } from 'vitest';
import type { ChangeView, ConversationEntry, FieldView, KindDetail, TicketView } from '@/bridge/api.gen';
import { handleKey } from '@/state/shortcuts';
import { ana, field, meta, mia, problem, program, show, ticket } from '@test/world';
import { spentShare } from './SlaTimers';
import { weave } from '@/records/conversation/Conversation';
import { TicketScreen } from './TicketScreen';

const entry = (part: Partial<ConversationEntry>): ConversationEntry => ({
  item: 'i1',
  kind: 'reply',
  text: 'Hello',
  html: '<p>Hello</p>',
  by: ana,
  at: '2026-03-10T11:30:00Z',
  pending: false,
  ...part,
});
const row = (part: Partial<ChangeView>): ChangeView => ({
  from: null,
  to: null,
  edit: 'e1',
  commit: '1',
  at: '2026-03-10T11:10:00Z',
  by: mia,
  device: { id: 'd', name: 'laptop' },
  action: 'edit',
  field: 'impact',
  label: 'Impact',
  result: 'applied',
  ...part,
});

const answers = (shown: TicketView, more: Record<string, unknown> = {}) => ({
  'GET /tickets/r1': shown,
  'GET /records/r1/history': { changes: [row({})] },
  'GET /meta': meta,
  'GET /me': { person: ana, site: 'LYO', may: {} },
  'POST /markdown/preview': { html: '<p>Every hour.</p>' },
  ...more,
});

/** The kind of problems, as somebody sees it who may make them. */
const problems: KindDetail = {
  shared: false,
  name: 'problem',
  label: 'Problem',
  prefix: 'PRB',
  title: 'title',
  many: 'Problems',
  asked: ['title'],
  fields: [],
  states: [],
  filters: [],
  sorts: [],
  dates: [],
  figures: [],
  count: 0,
  may: { create: true, edit: true, import: true },
  traits: [],
  templates: [],
};

afterEach(() => {
  vi.unstubAllGlobals();
  window.removeEventListener('keydown', handleKey);
});

async function open(shown: TicketView, more: Record<string, unknown> = {}) {
  const asked = program(answers(shown, more));
  window.addEventListener('keydown', handleKey);
  await show(<TicketScreen id="r1" focus="" />);
  await screen.findByRole('heading', { level: 1, name: 'VPN drops' });
  return asked;
}

describe('the ticket page', () => {
  it('shows what is linked in its own place, and offers a known error', async () => {
    const cause = { id: 'p1', kind: 'problem', number: 'PRB-LYO-00001', provisional: '', title: 'A timer' };
    const asked = await open(
      ticket({
        fields: [
          ...ticket({}).fields,
          field('links', {
            type: 'link',
            rule: 'set',
            value: [{ as: 'caused_by', to: 'p1' }] as never,
          }),
        ],
      }),
      {
        'GET /records/r1/links': { links: [{ as: 'relates_to', label: 'relates to', record: cause }], meanings: [] },
        'GET /problems/known-errors': {
          errors: [{ problem: cause, workaround: '<p>Dial in again</p>', text: 'Dial in again', service: null }],
        },
      },
    );
    expect(await screen.findByText('Dial in again')).toBeVisible();
    await userEvent.click(screen.getByRole('button', { name: 'Answer with it' }));
    expect(await screen.findByDisplayValue('Dial in again')).toBeVisible();
    await waitFor(() => {
      expect(asked.find((one) => one.path === '/records/r1/links' && one.method === 'POST')?.body).toEqual({
        as: 'caused_by',
        to: 'p1',
      });
    });
  });

  it('makes one problem of an incident and of those that say the same', async () => {
    const incident = (id: string, title: string) => ({
      id,
      kind: 'incident',
      number: `INC-${id}`,
      provisional: '',
      title,
    });
    const incidents = [incident('r1', 'VPN drops'), incident('r2', 'VPN drops every hour')];
    const asked = await open(ticket({}), {
      'GET /kinds': { kinds: [problems] },
      'GET /records/r1/links': { links: [], meanings: [] },
      'GET /problems/known-errors': { errors: [] },
      'GET /problems/candidates': {
        candidates: [{ incidents, service: null, words: ['vpn', 'drops'], from: '', to: '', reason: '' }],
      },
    });
    expect(await screen.findByText('1 other incident within a day says the same: “vpn drops”')).toBeVisible();
    expect(screen.getByText('VPN drops every hour')).toBeVisible();
    await userEvent.click(screen.getByRole('button', { name: 'Make a problem of them' }));
    await waitFor(() => {
      expect(asked.find((one) => one.path === '/problems/behind')?.body).toEqual({ incidents: ['r1', 'r2'] });
    });
  });

  it('shows the conversation with the events between folded', async () => {
    await open(
      ticket({
        conversation: [
          entry({}),
          entry({
            item: 'i2',
            kind: 'note',
            text: 'CRC errors',
            html: '<p>CRC errors</p>',
            at: '2026-03-10T11:40:00Z',
            pending: true,
          }),
        ],
      }),
    );
    const list = screen.getByRole('list', { name: 'Conversation' });
    expect(within(list).getByText('Hello')).toBeVisible();
    expect(within(list).getByRole('img', { name: 'Waiting to be shared' })).toBeVisible();
    await userEvent.click(await within(list).findByRole('button', { name: '1 event' }));
    expect(within(list).getByText('Mia Schneider')).toBeVisible();
  });

  it('writes a note by keyboard, keeps it as a draft, and sends it once under its own id', async () => {
    const asked = await open(ticket(), {
      'POST /tickets/r1/note': () => problem(507, 'disk_full', 'The disk is full.'),
    });
    await userEvent.keyboard('n');
    const box = screen.getByRole('textbox', { name: 'Write for your colleagues…' });
    await waitFor(() => {
      expect(box).toHaveFocus();
    });
    await userEvent.type(box, 'checked{Control>}{Enter}{/Control}');
    await waitFor(() => {
      expect(asked.some((one) => one.path === '/tickets/r1/note')).toBe(true);
    });
    expect(box).toHaveValue('checked');
    program(
      answers(ticket(), {
        'POST /tickets/r1/note': ticket({
          conversation: [entry({ kind: 'note', text: 'checked', html: '<p>checked</p>' })],
        }),
      }),
    );
    const first = asked.find((one) => one.path === '/tickets/r1/note')?.body as { item: string };
    await userEvent.click(screen.getByRole('button', { name: 'Add note' }));
    await waitFor(() => {
      expect(box).toHaveValue('');
    });
    expect(first.item).toMatch(/^[0-9a-f-]{36}$/);
  });

  it('folds the updates that were due before, and says when only what is still due is due', async () => {
    const update = (due: string, state: 'met' | 'running' | 'breached') => ({
      name: 'next_update',
      label: 'Next update',
      due,
      state,
      explain: '',
    });
    const clocks = [
      update('2026-03-10T12:00:00Z', 'met'),
      update('2026-03-10T13:00:00Z', 'breached'),
      update('2026-03-10T14:00:00Z', 'running'),
    ];
    await open(ticket({ clocks }));
    const [now, ...folded] = screen.getAllByText('Next update');
    expect(now).toBeVisible();
    for (const one of folded) expect(one).not.toBeVisible();
    await userEvent.click(screen.getByText('2 earlier, 1 missed'));
    for (const one of folded) expect(one).toBeVisible();
    const times = (state: string) => screen.getByText(state).parentElement?.querySelectorAll('time').length;
    expect([times('Running'), times('Missed'), times('Met')]).toEqual([1, 1, 0]);
  });

  it('sets a priority by hand only with a reason, and lets it follow impact and urgency again', async () => {
    const fields = [
      field('priority', {
        type: 'choice',
        value: '2',
        choices: [
          { key: '1', label: 'Critical' },
          { key: '2', label: 'High' },
        ],
      } as Partial<FieldView>),
      field('priority_reason', { value: '' }),
    ];
    const me = {
      'GET /me': { person: ana, site: 'LYO', may: { 'ticket.override': true } },
      'POST /records/r1/changes': ticket({}, fields),
    };
    const asked = await open(
      ticket(
        { priority: { key: '2', label: 'High', reason: 'Impact high, urgency medium.', overridden: true } },
        fields,
      ),
      me,
    );
    expect(screen.getByText('Set by hand: Impact high, urgency medium.')).toBeVisible();
    await userEvent.click(await screen.findByRole('button', { name: 'Set the priority by hand' }));
    const form = within(await screen.findByRole('dialog'));
    await userEvent.click(form.getByRole('button', { name: 'Set the priority by hand' }));
    expect(await form.findByText('Reason for the priority is required.')).toBeVisible();
    const changes = () => asked.filter((one) => one.path === '/records/r1/changes').map((one) => one.body);
    expect(changes()).toEqual([]);
    await userEvent.type(form.getByRole('textbox', { name: /Reason for the priority/ }), 'The board meets');
    await userEvent.click(form.getByRole('button', { name: 'Set the priority by hand' }));
    await waitFor(() => {
      expect(changes()).toEqual([
        {
          action: 'override',
          changes: [
            { op: 'set', field: 'priority', value: '2', seen: ['seen-priority'] },
            { op: 'set', field: 'priority_reason', value: 'The board meets', seen: ['seen-priority_reason'] },
          ],
        },
      ]);
    });
    await userEvent.click(await screen.findByRole('button', { name: 'Follow impact and urgency again' }));
    await waitFor(() => {
      expect(changes()[1]).toEqual({
        action: 'override',
        changes: [{ op: 'set', field: 'priority_reason', value: '', seen: ['seen-priority_reason'] }],
      });
    });
  });

  it('offers no other priority to who may not set one', async () => {
    await open(ticket({}, [field('priority', { value: '2' }), field('priority_reason')]), {
      'GET /me': { person: ana, site: 'LYO', may: { 'ticket.override': false } },
    });
    await waitFor(() => {
      expect(screen.queryByRole('button', { name: 'Set the priority by hand' })).not.toBeInTheDocument();
    });
  });

  it('offers only the ways on that are allowed, and asks for what they need', async () => {
    const asked = await open(
      ticket({
        next: [
          {
            to: 'resolved',
            label: 'Resolved',
            allowed: true,
            required: [{ name: 'resolution_text', label: 'Resolution', type: 'markdown', required: true }],
          },
          { to: 'closed', label: 'Closed', allowed: false, reason: 'Resolve it first.', required: [] },
        ],
      }),
      { 'POST /records/r1/changes': ticket() },
    );
    await userEvent.keyboard('s');
    expect(await screen.findByRole('menuitem', { name: /Closed/ })).toHaveAttribute('data-disabled');
    await userEvent.click(screen.getByRole('menuitem', { name: 'Resolved' }));
    const form = await screen.findByRole('dialog', { name: 'Resolved: what is needed' });
    await userEvent.click(within(form).getByRole('button', { name: 'Resolved' }));
    expect(await within(form).findByText('Resolution is required.')).toBeVisible();
    await userEvent.type(within(form).getByRole('textbox', { name: /Resolution/ }), 'Done');
    await userEvent.click(within(form).getByRole('button', { name: 'Resolved' }));
    await waitFor(() => {
      expect(asked.find((one) => one.method === 'POST' && one.path === '/records/r1/changes')?.body).toEqual({
        action: 'transition',
        changes: [{ op: 'transition', to: 'resolved', from: 'new', with: { resolution_text: 'Done' } }],
      });
    });
  });

  it('takes the ticket once by a double click, with the assignee that was shown', async () => {
    const asked = await open(ticket(), { 'POST /tickets/r1/take': ticket() });
    await userEvent.dblClick(await screen.findByRole('button', { name: 'Take' }));
    await waitFor(() => {
      const taken = asked.filter((one) => one.path === '/tickets/r1/take');
      expect(taken.map((one) => one.body)).toEqual([{ expectedAssignee: null }]);
    });
  });

  it('says when a newer version is needed to see all of it, and nothing where that is not so', async () => {
    await open(ticket({ newer: true }));
    expect(screen.getByRole('note', { name: 'Needs a newer version' })).toHaveTextContent(
      'update Holdfast on this device',
    );
    vi.unstubAllGlobals();
    await open(ticket({ newer: false }));
    expect(screen.getAllByRole('note', { name: 'Needs a newer version' })).toHaveLength(1); // the first one's
  });

  it('says when the ticket is not here', async () => {
    program({ 'GET /tickets/r1': () => problem(404, 'not_found', 'This record is not on this device.') });
    await show(<TicketScreen id="r1" focus="" />);
    expect(await screen.findByRole('alert')).toHaveTextContent('This record is not on this device.');
    expect(screen.getByText('code not_found')).toBeVisible();
  });
});

describe('weave', () => {
  it('puts events between what was said, each run together', () => {
    const strands = weave(
      [entry({ item: 'a', at: '2026-03-10T11:20:00Z' }), entry({ item: 'b', at: '2026-03-10T11:50:00Z' })],
      [
        row({ at: '2026-03-10T11:10:00Z' }),
        row({ at: '2026-03-10T11:30:00Z' }),
        row({ at: '2026-03-10T11:31:00Z' }),
        row({ field: 'notes', at: '2026-03-10T11:50:00Z' }),
      ],
    );
    expect(strands.map((strand) => (strand.kind === 'said' ? strand.entry.item : strand.rows.length))).toEqual([
      1,
      'a',
      2,
      'b',
    ]);
  });
});

describe('spentShare', () => {
  const now = new Date('2026-03-10T12:00:00Z');
  it.each([
    ['2026-03-10T11:00:00Z', '2026-03-10T13:00:00Z', 0.5],
    ['2026-03-10T11:00:00Z', '2026-03-10T11:30:00Z', 1],
    ['2026-03-10T13:00:00Z', '2026-03-10T14:00:00Z', 0],
    ['2026-03-10T11:00:00Z', null, 1],
  ])('from %s to %s', (start, due, share) => {
    expect(spentShare(start, due, now)).toBe(share);
  });
});
