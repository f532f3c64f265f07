import { stored } from './database';
import { datasetOf } from './datasets';
import { type Action, hasFailed } from './outbox';

const loggedMax = 50;

/**
 * Returns what the dataset `logged` should hold, newest first: the records that the outbox has created, and those that it held before. An
 * asset is named by its label, because the node may have had it under another id.
 */
export function loggedKeys(): string[] {
  const state = stored.get();
  const created = (state.actions as Action[]).flatMap((action) => {
    if (hasFailed(action) || action.state === 'unsent') return [];
    if (action.name === 'register-asset') return action.input.code;
    return action.name === 'log-ticket' ? action.record : [];
  });
  const held = datasetOf(state, 'logged')?.records.map(({ id }) => id) ?? [];
  return [...new Set([...created.reverse(), ...held])].slice(0, loggedMax);
}
