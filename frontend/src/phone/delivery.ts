import { ApiError } from '@/bridge/http';
import { phoneApi } from '@/bridge/phone';
import { database, stored, type StoredAction } from './database';
import { filesOf, updateAction } from './outbox';

/** These statuses concern the session or the node, not the action. */
const temporaryStatuses = [0, 401, 408, 410, 429, 502, 503, 504, 507];

/** Reports whether Holdfast itself has refused an action. An error page of a proxy or a guest network has no code of ours. */
const isRefusal = (error: unknown): error is ApiError =>
  error instanceof ApiError && !temporaryStatuses.includes(error.status) && !error.code.startsWith('http_');

/** Sends an action, and its files only if the node asks for them. A repeated action therefore uploads nothing. */
async function sendWithFile(action: StoredAction) {
  try {
    return await phoneApi.send(action);
  } catch (error) {
    if (!(error instanceof ApiError) || error.code !== 'upload_incomplete') throw error;
    for (const { id } of filesOf(action)) {
      const file = await (await database()).get('files', id);
      if (file === undefined) throw error;
      await phoneApi.upload(id, new Uint8Array(file.bytes));
    }
    return phoneApi.send(action);
  }
}

/**
 * Sends the outbox in order, urgent actions first. Tentative actions are repeated, because the node that accepted them may be lost before
 * they are committed. It continues after a refusal, and throws at any other failure.
 */
export async function sendOutbox(): Promise<void> {
  const sent = new Set<string>();
  for (;;) {
    const due = stored
      .get()
      .actions.filter(({ id, state }) => state === 'unsent' || (state === 'tentative' && !sent.has(id)));
    const action = due.find(({ isUrgent }) => isUrgent) ?? due[0];
    if (action === undefined) return;
    sent.add(action.id);
    try {
      const { state, detail } = await sendWithFile(action);
      if (!['tentative', 'committed', 'parked'].includes(state)) throw new ApiError('', 'unreachable', 0);
      await updateAction(action.id, { state, reason: detail });
    } catch (error) {
      if (!isRefusal(error)) throw error;
      await updateAction(action.id, { state: 'refused', reason: error.message });
    }
  }
}

const removed = '[removed]';

/** Returns an action's text and input without what was typed. The input keeps its shape, so that the action can still be repeated. */
function erasedContent({ input }: StoredAction): Pick<StoredAction, 'text' | 'input'> {
  const blanks: Record<string, unknown> = { text: '', with: {}, fields: {}, answers: {}, value: removed, saw: {} };
  const entries = Object.entries(input as Record<string, unknown>).map(([key, value]) => [key, blanks[key] ?? value]);
  return { text: removed, input: Object.fromEntries(entries) };
}

/** Repeats the parked actions to learn which have been settled or erased. A text can still be erased after its action is settled. */
export async function checkParked(): Promise<void> {
  for (const action of stored.get().actions) {
    const hasText = ![removed, ''].includes(action.text ?? '');
    if (action.state !== 'parked' || (action.isSettled === true && !hasText)) continue;
    try {
      const { settled, erased, detail: reason = action.reason } = await phoneApi.send(action);
      const content = erased === true && hasText ? erasedContent(action) : undefined;
      // The reason may quote a colleague's text, which can be erased too.
      if (content !== undefined || settled !== action.isSettled || reason !== action.reason)
        await updateAction(action.id, { state: 'parked', isSettled: settled, reason, ...content });
    } catch (error) {
      if (!isRefusal(error)) throw error;
    }
  }
}
