import 'fake-indexeddb/auto';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ApiError, setExpectedUser } from '@/bridge/http';
import { phoneApi } from '@/bridge/phone';
import { pairingApi } from '@/bridge/phonePairing';
import { clearDatabase, database, stored, writeFailed } from './database';
import { drafts, loadDrafts, saveDraft } from './drafts';
import { enqueue, needsAttention } from './outbox';
import { connection, syncOnce } from './sync';

const session = (now = new Date()) => ({
  person: { id: 'p', name: 'Tess' },
  zone: 'UTC',
  language: 'en',
  now: now.toISOString(),
});
const act = (text: string, more = {}) =>
  enqueue('set', {
    record: 'r',
    label: (t) => t.phoneJobs.location,
    subject: 'INC-1',
    text,
    input: { field: 'location', value: text, saw: { value: '', seen: [] } },
    ...more,
  });
const outbox = () => stored.get().actions.map(({ text, state }) => `${text}: ${state}`);
const node = vi.mocked(phoneApi);

beforeEach(async () => {
  vi.stubGlobal('caches', { open: () => ({ keys: () => [] }), delete: () => true });
  vi.spyOn(phoneApi, 'session').mockResolvedValue(session());
  vi.spyOn(phoneApi, 'dataset').mockResolvedValue({ version: '1', data: ['job'] });
  vi.spyOn(phoneApi, 'send').mockResolvedValue({ state: 'committed' });
  connection.set({ state: 'unknown' });
  await clearDatabase();
  await syncOnce(['jobs']);
  node.dataset.mockClear();
});

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
  setExpectedUser('');
});

test('actions keep their order when the clock is set back, and an urgent one goes first', async () => {
  await act('first');
  vi.setSystemTime(Date.now() - 3_600_000);
  await act('second');
  await act('page', { isUrgent: true });
  await syncOnce(['jobs']);
  expect(node.send.mock.calls.map(([action]) => action.input)).toMatchObject([
    { value: 'page' },
    { value: 'first' },
    { value: 'second' },
  ]);
  expect(outbox()).toEqual([]);
});

test('a wrong clock on the phone is corrected by that of the node', async () => {
  vi.setSystemTime('2026-03-01T07:00:00Z');
  node.session.mockResolvedValue(session(new Date('2026-03-01T10:00:00Z')));
  await syncOnce(['jobs']);
  await act('note');
  expect(stored.get().actions[0]?.at).toBe('2026-03-01T10:00:00.000Z');
});

test('a double tap stores one action', async () => {
  await Promise.all([act('once'), act('once')]);
  expect(outbox()).toEqual(['once: unsent']);
});

test.each([
  ['a lost connection', new ApiError('', 'unreachable', 0), 'offline'],
  ['a guest network’s error page', new ApiError('', 'http_403', 403), 'offline'],
  ['a proxy’s own 410', new ApiError('', 'http_410', 410), 'offline'],
  ['an expired session', new ApiError('Pair again.', 'signed_out', 401), 'signedOut'],
  ['a full disk on the node', new ApiError('The disk is full.', 'disk_full', 507), 'failed'],
])('after %s, the same action is sent again and nothing is downloaded before', async (_, error, state) => {
  await act('note');
  node.send.mockRejectedValueOnce(error);
  await syncOnce(['jobs']);
  expect([connection.get().state, outbox(), node.dataset.mock.calls]).toEqual([state, ['note: unsent'], []]);
  await syncOnce(['jobs']);
  expect(node.send.mock.calls[1]).toEqual(node.send.mock.calls[0]);
  expect(outbox()).toEqual([]);
});

test('a refused action stays with its text and does not hold up the next', async () => {
  await act('refused');
  await act('next');
  node.send.mockRejectedValueOnce(new ApiError('The ticket is closed.', 'conflict', 409));
  await syncOnce(['jobs']);
  await syncOnce(['jobs']);
  expect(stored.get().actions).toMatchObject([{ text: 'refused', state: 'refused', reason: 'The ticket is closed.' }]);
  expect(node.send.mock.calls).toHaveLength(2);
});

test('a tentative action is kept until the leader has decided it', async () => {
  await act('note');
  node.send
    .mockResolvedValueOnce({ state: 'tentative' })
    .mockResolvedValueOnce({ state: 'parked', detail: 'Too late.' });
  await syncOnce(['jobs']);
  expect(stored.get().actions).toMatchObject([{ state: 'tentative', isInData: true }]);
  await syncOnce(['jobs']);
  expect(stored.get().actions).toMatchObject([{ text: 'note', state: 'parked', reason: 'Too late.' }]);
});

test('a parked action stops counting once it is settled, and keeps its text', async () => {
  await act('note');
  node.send.mockResolvedValue({ state: 'parked' });
  await syncOnce(['jobs']);
  node.send.mockRejectedValueOnce(new ApiError('It is restricted.', 'restricted', 403));
  await syncOnce(['jobs']);
  expect(stored.get().actions.map(needsAttention)).toEqual([true]);
  node.send.mockClear().mockResolvedValue({ state: 'parked', settled: true });
  await syncOnce(['jobs']);
  await syncOnce(['jobs']);
  expect([outbox(), stored.get().actions.map(needsAttention)]).toEqual([['note: parked'], [false]]);
});

test.each([undefined, true])('an erased text leaves a parked action (settled: %s)', async (settled) => {
  await act('hunter2');
  node.send.mockResolvedValue({ state: 'parked', settled, detail: 'Held: hunter2' });
  await syncOnce(['jobs']);
  node.send.mockClear().mockResolvedValue({ state: 'parked', settled, erased: true, detail: 'Held' });
  await syncOnce(['jobs']);
  await syncOnce(['jobs']);
  expect(outbox()).toEqual(['[removed]: parked']);
  expect(JSON.stringify(await (await database()).getAll('actions'))).not.toContain('hunter2');
  expect(node.send.mock.calls).toHaveLength(settled ? 1 : 2);
});

test('a draft survives an action that cannot be stored, and goes with one that can', async () => {
  saveDraft('note', 'typed');
  vi.spyOn(IDBObjectStore.prototype, 'add').mockImplementationOnce(() => {
    throw new DOMException('full', 'QuotaExceededError');
  });
  expect(await act('typed', { drafts: ['note'] })).toBe(false);
  await loadDrafts();
  expect([writeFailed.get(), drafts.get()[0]?.text]).toEqual([true, 'typed']);
  expect(await act('typed', { drafts: ['note'] })).toBe(true);
  await loadDrafts();
  expect([writeFailed.get(), drafts.get()]).toEqual([false, []]);
});

test('a revoked phone deletes everything, even if its cookie cannot be deleted yet', async () => {
  const reportWipe = vi.spyOn(pairingApi, 'reportWipe').mockRejectedValue(new ApiError('', 'unreachable', 0));
  await act('note');
  saveDraft('reply', 'typed');
  node.session.mockRejectedValue(new ApiError('Revoked.', 'phone_revoked', 410));
  await syncOnce(['jobs']);
  const db = await database();
  for (const name of db.objectStoreNames) expect(await db.count(name), name).toBe(0);
  expect(stored.get()).toEqual({ actions: [], datasets: [], lacksSites: false });
  expect(connection.get().state).toBe('revoked');
  expect(reportWipe).toHaveBeenCalledOnce();
});

test('an action keeps its label in every language', async () => {
  await act('note');
  expect(stored.get().actions[0]?.labels).toMatchObject({ en: 'Location', de: 'Ort' });
});
