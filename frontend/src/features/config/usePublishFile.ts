import { useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useRef } from 'react';
import { api } from '@/bridge/api';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { choicesOf, useMeta } from '@/state/metadata';
import { dismissMessages, toast } from '@/state/toasts';
import { useAction } from '@/state/useAction';
import { pages } from './addresses';
import { describeChanges } from './changeWords';
import { withKeyLabels } from './keyLabels';

const maxMessageLength = 400;

interface FileEdit {
  before: string;
  after: string;
  /** saves the edit to the draft */
  save: () => Promise<unknown>;
}

/**
 * Publishes one edit of a file from its form, with a message that describes it. An invalid edit stays in the form. If the draft has other
 * changes, or the edit affects existing records, it is saved and the review opens.
 */
export function usePublishFile(path: string, name: string) {
  const t = useText();
  const client = useQueryClient();
  const navigate = useNavigate();
  const priorities = choicesOf(useMeta(), 'incident', 'priority');
  const refusal = useRef('');
  const read = (text: string) => client.fetchQuery(queries.configForm(path, text));
  return useAction(
    async ({ before, after, save }: FileEdit) => {
      const [old, next, { draft }] = await Promise.all([
        read(before),
        read(after),
        client.fetchQuery({ ...queries.config(), staleTime: 0 }),
      ]);
      dismissMessages(refusal.current);
      const [problem] = after === '' ? [] : (next.problems ?? []);
      if (problem !== undefined) {
        refusal.current = t.configChanges.fixFirst({ problem: withKeyLabels(t, path, problem.what) });
        toast({ tone: 'bad', message: refusal.current });
        return;
      }
      // A failed save reports itself.
      if ((await save().catch(() => null)) === null) return;
      const { problems } = await client.fetchQuery({ ...queries.config(), staleTime: 0 });
      const affectsRecords = async () => {
        const { statuses, fields, choices, prospective } = await api.configRemovals();
        return [statuses, fields, choices, prospective].flat().length > 0;
      };
      if (draft.changed > 0 || problems.length > 0 || (await affectsRecords())) {
        toast({ tone: 'idle', message: t.configChanges.needsReview });
      } else {
        const words = describeChanges(t, path, old.value, next.value, priorities).join(' ');
        const message = (words.startsWith(name) ? words : `${name}: ${words}`).slice(0, maxMessageLength);
        const { state } = await api.publish({ message });
        const hasFailed = state === 'conflict' || state === 'refused';
        toast({ tone: hasFailed ? 'bad' : 'good', message: t.config.result[state] });
        if (!hasFailed) return;
      }
      await navigate({ to: pages.changes });
    },
    { onSettled: () => client.invalidateQueries({ queryKey: keys.configAll }) },
  );
}
