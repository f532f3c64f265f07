import { queryOptions, useQueryClient } from '@tanstack/react-query';
import { useRef } from 'react';
import type { DispatchJob } from '@/bridge/api.gen';
import { get, type QueryOf } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { isTicketKind } from '@/bridge/ticketKinds';
import { useNow } from '@/state/clock';
import { saveEdit } from '@/state/edits';
import { useLanguage, useText } from '@/state/language';
import { useMyself } from '@/state/metadata';
import { mutationsFor, rawText } from '@/state/mutations';
import { toastError } from '@/state/toasts';
import { trackEdit } from '@/state/undo';
import { numberOf } from '@/records/links';
import { useToastWithUndo } from '@/records/useUndo';
import { formatDatedSlot, type Plan, slotOf } from './slots';

export const boardQuery = (query: QueryOf<'/dispatch'>) =>
  queryOptions({
    queryKey: [...keys.jobs, 'dispatch', query],
    queryFn: ({ signal }) => get('/dispatch', { query, signal }),
  });

/** Saves the plan that `change` derives from a job's current one, and returns whether it succeeded. Null stands for no planned visit. */
export type SavePlan = (
  job: DispatchJob,
  change: (current: Plan | null) => Plan | null,
  options?: { isSilent: true },
) => Promise<boolean>;

const timestamp = (at: number | undefined) =>
  at === undefined ? null : new Date(at).toISOString().replace('.000Z', 'Z');

/** Returns the function that plans, moves or removes a visit as one edit of its ticket or task, which can be undone. */
export function usePlanning(): SavePlan {
  const t = useText();
  const language = useLanguage();
  const me = useMyself();
  const now = useNow();
  const client = useQueryClient();
  const toastWithUndo = useToastWithUndo();
  const queue = useRef(Promise.resolve(true));

  const save: SavePlan = async (job, change, options) => {
    const detail = { ...queries.detail(job.id), staleTime: 0 };
    const { fields } = await client.fetchQuery(detail);
    const names = isTicketKind(job.kind) ? ['assignee', 'visit_start', 'visit_end'] : ['assignee', 'start', 'end'];
    const [assignee, start, end] = names.map((name) => fields.find((field) => field.name === name));
    if (assignee === undefined) return false;
    const slot = slotOf({ start: rawText(start?.value ?? null), end: rawText(end?.value ?? null) });
    const plan = change(slot && { ...slot, technician: rawText(assignee.value) });
    const assignment = plan === null ? [] : mutationsFor(assignee, assignee, plan.technician);
    const isMoved = plan?.start !== slot?.start || plan?.end !== slot?.end;
    // An inspection has a due date and no times, so planning only assigns it.
    const times = [
      ...(start ? mutationsFor(start, start, timestamp(plan?.start)) : []),
      ...(end ? mutationsFor(end, end, timestamp(plan?.end)) : []),
    ];
    const changes = isMoved ? [...assignment, ...times] : assignment;
    if (changes.length === 0) return true;
    const startsLater = plan?.technician === me?.id;
    if (!(await saveEdit(client, job.id, assignment.length > 0 ? 'assign' : 'edit', changes, { startsLater })))
      return false;
    void client.invalidateQueries({ queryKey: keys.jobs });
    if (options?.isSilent) return true;
    const number = numberOf(job);
    const saved = client.getQueryData(detail.queryKey)?.fields.find((field) => field.name === 'assignee');
    toastWithUndo(
      plan === null
        ? t.dispatch.removed({ number })
        : (plan.end < now.getTime() ? t.dispatch.plannedInPast : t.dispatch.planned)({
            number,
            technician: saved?.display ?? '',
            time: formatDatedSlot(plan, language),
          }),
    );
    return true;
  };

  // Saves are queued, so that each key press starts from the result of the previous one.
  return (job, change, options) => {
    queue.current = queue.current
      .then(() => save(job, change, options))
      .catch((error: unknown) => {
        toastError(error);
        return false;
      });
    return trackEdit(queue.current);
  };
}
