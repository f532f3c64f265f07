import { useDebouncedValue } from '@mantine/hooks';
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { post } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import type { ImportCorrections } from '@/bridge/types';
import { useText } from '@/state/language';
import { Loaded } from '@/ui/states';
import { PlanView } from './PlanView';

/** Each check reads the whole file, so it waits until the user pauses. */
const pauseMs = 250;

/** Shows what an import would do with answers that are not confirmed yet, so that a wrong one is seen while it can be changed. */
export function Outcome({ importId: id, corrections }: { importId: string; corrections: ImportCorrections }) {
  const t = useText();
  const [settled] = useDebouncedValue(JSON.stringify(corrections), pauseMs);
  const query = useQuery({
    queryKey: [...keys.importJob(id), 'outcome', settled],
    queryFn: ({ signal }) =>
      post('/imports/{id}/outcome', { path: { id }, body: { ...corrections, propose: true }, signal }),
    placeholderData: keepPreviousData, // The columns below must not jump while one is being chosen.
    retry: false,
    gcTime: 0,
    staleTime: Infinity,
  });
  return (
    <Loaded query={query} lines={3}>
      {(plan) => (
        <div aria-busy={query.isFetching} className={query.isFetching ? 'faint' : undefined}>
          <PlanView done={false} title={t.importExport.outcome} plan={plan} />
        </div>
      )}
    </Loaded>
  );
}
