import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import type { Row } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import type { TicketFilters } from '@/lib/ticketQuery';
import { useText } from '@/state/language';
import { rememberNeighbours } from '@/state/listMemory';
import { Section } from '@/ui/page';
import { Empty, Loaded } from '@/ui/states';
import { TicketLines } from './TicketLines';

const shownMax = 8;

interface FilteredTicketsProps {
  title: string;
  emptyText: string;
  view: 'open' | 'all';
  filter: Omit<TicketFilters, 'import'>;
  /** additional actions in the header */
  actions?: ReactNode;
  /** tickets that are related by a link, which the filter does not find */
  linked?: readonly Row[];
}

/**
 * Lists the most recently edited tickets that match a filter, followed by the `linked` ones, with a link to the full list if there are
 * more. Opening a ticket remembers the list for moving to the previous and next one.
 */
export function FilteredTickets({ title, emptyText, view, filter, actions, linked = [] }: FilteredTicketsProps) {
  const t = useText();
  const request = { view, sort: '-changedAt', ...filter };
  const tickets = useQuery(queries.ticketPage(request, 0, shownMax));
  const total = tickets.data?.total ?? 0;
  return (
    <Section
      title={title}
      hint={total + linked.length === 0 ? undefined : total + linked.length}
      action={
        <>
          {total > shownMax && (
            <Link to="/tickets" search={{ ...(view === 'all' ? { view } : {}), ...filter }}>
              {t.tickets.work.seeAll({ count: total })}
            </Link>
          )}{' '}
          {actions}
        </>
      }
    >
      <Loaded query={tickets} lines={3}>
        {({ rows }) =>
          rows.length + linked.length === 0 ? (
            <Empty compact title={emptyText} />
          ) : (
            <TicketLines
              rows={[...rows, ...linked]}
              label={title}
              onOpen={() => {
                rememberNeighbours({ ids: rows.map((row) => row.id), first: 0, total, request });
              }}
            />
          )
        }
      </Loaded>
    </Section>
  );
}
