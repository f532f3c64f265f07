import { afterEach, describe, expect, it } from 'vitest';
import type { PhoneJob, SupplyView } from '@/bridge/api.gen';
import { adoptZone } from '@/lib/zone';
import type { ActionInput } from '../../outbox';
import { parseInput } from './formValues';
import { listOf, seenIn } from './job';
import { isSameStatement, statementLineOf, statementMatches } from './statement';
import { type JobAction, withUnsentWork } from './unsentWork';

const job: PhoneJob = {
  id: 'job',
  kind: 'incident',
  title: 'Empty pages',
  status: 'new',
  statusPhase: 'open',
  statusAfterReply: 'in_progress',
  statuses: [
    { key: 'in_progress', label: 'In progress', phase: 'open', next: [] },
    { key: 'on_hold', label: 'On hold', phase: 'paused', next: [] },
  ],
  fields: [
    {
      name: 'location',
      label: 'Location',
      type: 'text',
      rule: 'register',
      value: 'Gate 2',
      seen: ['e1'],
      pending: false,
      conflicts: [],
    },
  ],
  place: 'Gate 2',
  address: '',
  contact: null,
  start: null,
  end: null,
  due: null,
  assigned: true,
  pending: false,
  descriptionHtml: '',
  visit: null,
  visits: [],
  entries: [],
  devices: [],
  files: [],
  signatures: [],
  conversation: [],
  olderEntries: 0,
};
const toner: SupplyView = {
  id: 'toner',
  kind: 'supply',
  title: 'Toner',
  site: 'LYO',
  store: '',
  quantity: 9,
  minimum: 0,
  low: false,
  pending: false,
};

const action = <Name extends JobAction['name']>(name: Name, record: string, input: ActionInput<Name>) =>
  ({ name, record, input }) as unknown as JobAction;
const after = (...actions: JobAction[]) =>
  withUnsentWork(job, actions, { me: { id: 'me', title: 'Ada', kind: 'person' }, supplies: [toner] });
const arrival = action('start-visit', 'visit', { job: 'job', step: 'arrived_at', time: '2026-03-10T09:00:00Z' });
const booking = (used: number) => action('book-part', 'visit', { supply: 'toner', used });

afterEach(() => adoptZone(undefined));

describe('unsent work on a job', () => {
  it('shows the own value, and keeps the edits that were seen', () => {
    const edited = after(action('set', 'job', { field: 'location', value: 'Gate 3', saw: {} }));
    expect([edited.place, seenIn(edited, 'location')]).toEqual(['Gate 3', { value: 'Gate 3', seen: ['e1'] }]);
  });

  it('lets a reply start work only on a ticket that is still new', () => {
    const reply = action('reply', 'job', { text: 'On my way' });
    expect(after(reply).status).toBe('in_progress');
    expect(after(action('transition', 'job', { from: 'new', to: 'on_hold' }), reply).status).toBe('on_hold');
  });

  it('adds up parts as the node does', () => {
    const half = action('edit-parts', 'visit', { remove: [], add: ['0.5 × toner'] });
    expect(after(arrival, half, booking(2)).visits).toMatchObject([{ parts: ['2.5 × Toner'], fromStock: ['toner'] }]);
    expect(after(arrival, booking(2), booking(-2)).visits).toMatchObject([{ parts: [], fromStock: [] }]);
  });

  it('marks times that are out of order', () => {
    expect(after(arrival).visit?.misordered).toBe(false);
    expect(
      after(arrival, action('set', 'visit', { field: 'left_at', value: '2026-03-10T08:00:00Z', saw: {} })).visit
        ?.misordered,
    ).toBe(true);
  });

  it('ignores the actions of other jobs', () => {
    expect(after(booking(1), action('note', 'other', { text: 'Hello' }))).toBe(job);
  });

  it('invalidates a signature by a later edit, but not by a later visit', () => {
    const signed = after(arrival).visits.map(statementLineOf);
    expect(statementMatches(signed, after(arrival, { ...arrival, record: 'second' }).visits)).toBe(true);
    expect(statementMatches(signed, after(arrival, booking(1)).visits)).toBe(false);
  });
});

it('moves jobs into today’s list as the days pass at the site', () => {
  adoptZone('Europe/Berlin');
  const slot = { start: '2026-03-10T23:30:00Z', end: '2026-03-11T00:30:00Z' };
  const lists = (values: Partial<PhoneJob>) =>
    ['2026-03-10', '2026-03-11', '2026-03-12'].map((day) => listOf({ ...job, ...values }, day));
  expect(lists(slot)).toEqual(['others', 'today', 'today']);
  expect(lists({ due: slot.start })).toEqual(['others', 'today', 'today']);
  expect(lists({ ...slot, statusPhase: 'paused' })).toEqual(['others', 'today', 'others']);
  expect(lists({ ...slot, statusPhase: 'resolved' })).toEqual(['finished', 'finished', 'finished']);
  expect(lists({ statusPhase: 'resolved', visit: after(arrival).visit })).toEqual(['today', 'today', 'today']);
});

it.each([
  ['money', '1.249,50', 124950],
  ['money', '1.234', 123400],
  ['money', '1.234', 123400],
  ['integer', '1,5', null],
  ['flag', 'false', false],
  ['instant', '2026-03-10T10:00', '2026-03-10T09:00:00.000Z'],
  ['text', '  ', null],
] as const)('reads the %s input “%s” of a status change', (type, text, value) => {
  adoptZone('Europe/Berlin');
  expect(parseInput({ name: 'own_field', label: '', required: true, type }, text, 'de')).toBe(value);
});

it('keeps a drawn signature only for the work summary that the customer saw', () => {
  const { visits } = after(arrival, booking(1));
  const shown = visits.map(statementLineOf);
  const changed = (change: object) => visits.map((visit) => ({ ...visit, ...change }));
  expect(isSameStatement(shown, changed({ pending: false, arrived: '2026-03-10T10:00:00+01:00' }))).toBe(true);
  for (const change of [{ done: 'More' }, { parts: [] }, { left: '2026-03-10T12:00:00Z' }, { technician: null }])
    expect(isSameStatement(shown, changed(change))).toBe(false);
  expect(isSameStatement(shown, [...visits, ...changed({ id: 'second' })])).toBe(false);
  expect(isSameStatement(shown, [])).toBe(false);
});
