import { IconCircleCheck } from '@tabler/icons-react';
import { useInfiniteQuery } from '@tanstack/react-query';
import { get } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import { useText } from '@/state/language';
import { SettledCard } from '@/records/fields/SettledCard';
import { ShowMore } from '@/ui/ShowMore';
import { Empty, Loaded } from '@/ui/states';
import { RecordHeading } from './RecordHeading';
import classes from './sync.module.css';

const step = 20;

/** Lists the parked actions that were applied or dismissed, with their texts and files. */
export function SettledConflicts({ mine }: { mine: boolean }) {
  const t = useText();
  const query = useInfiniteQuery({
    queryKey: [...keys.allConflicts, 'settled', mine],
    queryFn: ({ pageParam: offset, signal }) =>
      get('/conflicts/settled', { query: { mine, offset, limit: step }, signal }),
    initialPageParam: 0,
    getNextPageParam: (page, _, offset) => (offset + step < page.total ? offset + step : undefined),
  });
  const shown = query.data?.pages.flatMap((page) => page.parked) ?? [];
  const all = query.data?.pages[0]?.total ?? 0;
  return (
    <Loaded query={query}>
      {() =>
        all === 0 ? (
          <Empty icon={IconCircleCheck} title={t.conflicts.settledEmpty} />
        ) : (
          <>
            <div className={classes.cards}>
              {shown.map((item) => (
                <article key={item.edit} aria-label={item.record.title}>
                  <RecordHeading record={item.record} />
                  <SettledCard parked={item} />
                </article>
              ))}
            </div>
            <ShowMore state={{ shown, all, step, showMore: () => void query.fetchNextPage() }} />
          </>
        )
      }
    </Loaded>
  );
}
