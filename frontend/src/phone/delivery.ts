import { ApiError } from '@/bridge/http';
import { phoneApi } from '@/bridge/phone';
import { database, stored, type StoredAction } from './database';
import { updateAction } from './outbox';

/** These statuses concern the session or the node, not the action. */
const temporaryStatuses = [0, 401, 408, 410, 429, 502, 503, 504, 507];

/** Reports whether Holdfast itself has refused an action. An error page of a proxy or a guest network has no code of ours. */
const isRefusal = (error: unknown): error is ApiError =>
  error instanceof ApiError && !temporaryStatuses.includes(error.status) && !error.code.startsWith('http_');

/** Sends an action, and its file only if the node asks for it. A repeated action therefore uploads nothing. */
async function sendWithFile(action: StoredAction) {
  try {
    return await phoneApi.send(action);
  } catch (error) {
    const needsFile = error instanceof ApiError && error.code === 'upload_incomplete';
    const file = needsFile ? await (await database()).get('files', action.id) : undefined;
    if (file === undefined) throw error;
    await phoneApi.upload(action.id, new Uint8Array(file.bytes));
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
