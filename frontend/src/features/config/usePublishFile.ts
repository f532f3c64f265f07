import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { api } from '@/bridge/api';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { toast } from '@/state/toasts';
import { useAction } from '@/state/useAction';
import { pages } from './addresses';
import { describeChanges } from './changeWords';
import type { Mapping } from './formValue';

const maxMessageLength = 400;

/**
 * Publishes the draft from the form of the only file that it changes, with a message that describes the change. A draft that changes more,
 * or that affects existing records, goes to the review instead.
 */
export function usePublishFile(path: string, name: string) {
  const t = useText();
  const client = useQueryClient();
  const navigate = useNavigate();
  const mayPublish = useMay('config.publish');
  const status = useQuery(queries.config()).data;
  const isChanged = status?.files.some((file) => file.path === path && file.changed) === true;
  const contentAt = async (commit: string): Promise<Mapping> => {
    // A file that is new or removed does not exist in both versions.
    const file = await client.fetchQuery({ ...queries.configFile(path, commit), retry: false }).catch(() => undefined);
    return (await client.fetchQuery(queries.configForm(path, file?.text ?? ''))).value;
  };
  const publish = useAction(
    async () => {
      const { draft, problems, commit } = await client.fetchQuery({ ...queries.config(), staleTime: 0 });
      if (problems.length > 0) return;
      const { statuses, fields, choices, prospective } = await api.configRemovals();
      if (draft.changed <= 1 && [statuses, fields, choices, prospective].flat().length === 0) {
        const lines = describeChanges(t, path, await contentAt(commit), await contentAt(''));
        const { state } = await api.publish({ message: `${name}: ${lines.join(' ')}`.slice(0, maxMessageLength) });
        const hasFailed = state === 'conflict' || state === 'refused';
        toast({ tone: hasFailed ? 'bad' : 'good', message: t.config.result[state] });
        if (!hasFailed) return;
      } else toast({ tone: 'idle', message: t.configChanges.needsReview });
      await navigate({ to: pages.changes });
    },
    { onSettled: () => client.invalidateQueries({ queryKey: keys.configAll }) },
  );
  return { ...publish, isOffered: mayPublish && status?.draft.changed === Number(isChanged) };
}
