import type { QueryClient } from '@tanstack/react-query';
import { api } from '@/bridge/api';
import type { MadeOn, ManyChanged } from '@/bridge/api.gen';
import type { BulkEdit, BulkTarget } from '@/bridge/types';
import { newest, pushUndo } from './undo';

/** Makes one change on many records in one step: all that it fits, or none. */
export function changeMany(client: QueryClient, meant: BulkTarget, wish: BulkEdit): Promise<ManyChanged> {
  return rememberMany(client, wish.action, api.changeMany({ ...meant, ...wish }));
}

/** Lets a change of many records be taken back in one step, and shows it everywhere. */
export function rememberMany(client: QueryClient, action: string, change: Promise<ManyChanged>): Promise<ManyChanged> {
  const made = change.then((result) => {
    if (result.edits.length > 0) pushUndo({ action, done: [], together: result.edits });
    return result;
  });
  return newest(made).then(async (result) => {
    await client.invalidateQueries();
    return result;
  });
}

/** Takes such a change back, but for what somebody changed since. */
export async function undoMany(client: QueryClient, edits: readonly MadeOn[]): Promise<ManyChanged> {
  const result = await api.undoMany(edits);
  await client.invalidateQueries();
  return result;
}
