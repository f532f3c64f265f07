import { useQueryClient } from '@tanstack/react-query';
import { api } from '@/bridge/api';
import type { RecordView, TimeEntry } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { startOfDay } from '@/lib/days';
import { formatDurationMinutes } from '@/lib/time';
import { saveEdit } from '@/state/edits';
import { useText } from '@/state/language';
import { useMyself } from '@/state/metadata';
import { mutationsFor } from '@/state/mutations';
import { toast, toastError } from '@/state/toasts';

export type EntryValues = Pick<TimeEntry, 'minutes' | 'day' | 'note'>;
type Identified = EntryValues & { id: string };

/** Each function returns whether it succeeded, and shows a failure as a toast. */
export interface TimeEntries {
  add: (values: EntryValues, entry: { id: string }) => Promise<boolean>;
  /** saves only the values that differ from `before`, so that a colleague's correction of another one is kept */
  correct: (before: Identified, values: EntryValues) => Promise<boolean>;
  remove: (entry: Identified) => Promise<boolean>;
}

/** A time entry is a visit with a duration. Each is a record of its own, so those of several people add up without conflicts. */
const fieldsOf = ({ minutes, day, note }: EntryValues): Record<string, string | number | null> => ({
  logged_minutes: minutes,
  left_at: day === '' ? null : startOfDay(day).toISOString(),
  work_done: note === '' ? null : note,
});

/** Returns the functions that log the user's time on a record, and that correct and delete an entry. */
export function useTimeEntries(record: RecordView): TimeEntries {
  const t = useText();
  const client = useQueryClient();
  const me = useMyself();
  const attempt = async (edit: () => Promise<boolean>) => {
    try {
      const saved = await edit();
      await client.invalidateQueries({ queryKey: keys.jobs });
      return saved;
    } catch (error) {
      toastError(error);
      return false;
    }
  };
  const archive = (id: string, op: 'archive' | 'restore') =>
    attempt(() => saveEdit(client, id, op, [{ op }], { final: true }));
  return {
    add: (values, { id }) =>
      attempt(async () => {
        await api.create('visit', {
          id,
          ...(record.site === undefined || record.site === '' ? {} : { site: record.site }),
          fields: { title: record.title, visit_for: record.id, technician: me?.id ?? null, ...fieldsOf(values) },
        });
        return true;
      }),
    correct: (before, values) =>
      attempt(async () => {
        const { fields } = await client.fetchQuery({ ...queries.detail(before.id), staleTime: 0 });
        const [old, next] = [fieldsOf(before), fieldsOf(values)];
        const edited = fields.filter(({ name }) => old[name] !== next[name]);
        const changes = edited.flatMap((field) => mutationsFor(field, field, next[field.name] ?? null));
        return saveEdit(client, before.id, 'edit', changes);
      }),
    remove: async ({ id, minutes }) => {
      if (!(await archive(id, 'archive'))) return false;
      toast({
        tone: 'good',
        message: t.timeEntries.deleted({ duration: formatDurationMinutes(t, minutes) }),
        action: { label: t.common.undo, run: () => void archive(id, 'restore') },
      });
      return true;
    },
  };
}
