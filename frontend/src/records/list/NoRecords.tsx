import { IconInbox } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { isFiltered } from '@/lib/recordQuery';
import { useText } from '@/state/language';
import { Empty } from '@/ui/states';
import type { ListLayoutProps } from './RecordsFrame';

type NoRecordsProps = Pick<ListLayoutProps, 'listing' | 'query' | 'onQuery' | 'create' | 'labels'>;

/** The empty state of a list, with an explanation and a suggested action. */
export function NoRecords({ listing: { kinds }, query, onQuery, create, labels }: NoRecordsProps) {
  const t = useText();
  const any =
    useQuery({
      ...queries.recordPage(kinds, { view: 'all', fields: ['-'] }, 0, 1),
      enabled: query.view === 'open',
    }).data?.total ?? 0;
  if (isFiltered(query)) {
    return (
      <Empty
        icon={IconInbox}
        title={labels.emptyFiltered}
        action={{
          label: t.common.clearFilters,
          run: () => {
            onQuery({ ...query, q: '', filters: {} });
          },
        }}
      />
    );
  }
  if (query.view === 'open' && any > 0)
    return (
      <Empty
        icon={IconInbox}
        title={labels.emptyOpen}
        hint={labels.emptyOpenHint}
        action={{
          label: labels.showAll,
          run: () => {
            onQuery({ ...query, view: 'all' });
          },
        }}
      />
    );
  if (query.view !== 'open' && query.view !== 'all')
    return <Empty icon={IconInbox} title={t.tickets.emptyView} hint={t.tickets.emptyViewHint} />;
  return (
    <Empty
      icon={IconInbox}
      title={labels.emptyTitle}
      hint={labels.emptyHint}
      {...(create === undefined ? {} : { action: { label: labels.newOne, run: create, key: 'c' } })}
    />
  );
}
