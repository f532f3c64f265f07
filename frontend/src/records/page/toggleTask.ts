import type { QueryClient } from '@tanstack/react-query';
import type { TaskView } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { saveEdit } from '@/state/edits';
import { toastError } from '@/state/toasts';

export const failed = 'failed';

/** Completes an open or failed task, and reopens any other. The task is fetched first, so that undo knows its previous state. */
export async function toggleTask(client: QueryClient, taskView: Pick<TaskView, 'id' | 'status'>): Promise<void> {
  try {
    await client.fetchQuery(queries.detail(taskView.id));
    const from = taskView.status ?? '';
    const to = from === 'open' || from === failed ? 'done' : 'open';
    await saveEdit(client, taskView.id, 'transition', [{ op: 'transition', to, from, with: {} }]);
  } catch (error) {
    toastError(error);
  }
}
