import { IconBookmark, IconShoppingBag, IconTicket } from '@tabler/icons-react';
import type { Catalogue } from '@/lib/i18n';
import { readTicketQuery, ticketParams } from '@/lib/ticketQuery';
import { useText } from '@/state/language';
import type { Feature, ScreenProps } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';
import { queues } from './queues';

const { TicketsScreen } = lazyComponents(() => import('./components'), { core: true });

const ticketsLabel = (t: Catalogue) => t.navigation.tickets;
const requestsLabel = (t: Catalogue) => t.navigation.requests;

/** The ticket lists. The ticket page and the new-ticket form are separate features. */
export const tickets: Feature = {
  kinds: [
    {
      kind: 'incident',
      icon: IconTicket,
      texts: (t) => t.kinds.incident,
      list: { to: '/tickets', search: { kind: 'incident' } },
      page: '/tickets/$id',
      form: { to: '/tickets/new' },
      typeAheadField: 'new-ticket',
      inNewMenu: true,
      imported: true,
    },
    {
      kind: 'request',
      icon: IconShoppingBag,
      texts: (t) => t.kinds.request,
      list: { to: '/requests' },
      page: '/tickets/$id',
      form: { to: '/tickets/new', search: { kind: 'request' } },
      typeAheadField: 'new-ticket',
      inNewMenu: true,
      imported: true,
    },
    {
      kind: 'view', // Selected above the lists; it has no navigation entry.
      icon: IconBookmark,
      texts: (t) => t.kinds.view,
      list: { to: '/tickets' },
      page: '/tickets',
    },
  ],
  navEntries: [
    {
      to: '/tickets',
      subLists: ['/requests'],
      label: ticketsLabel,
      synonyms: (t) => t.synonyms.screens.tickets,
      icon: IconTicket,
      group: 'top',
      key: 't',
    },
    {
      to: '/requests',
      label: requestsLabel,
      synonyms: (t) => t.synonyms.screens.requests,
      icon: IconShoppingBag,
      group: 'search',
      key: 'r',
    },
  ],
  queues,
  screens: [
    { path: '/tickets', show: TicketsRoute, prerender: true },
    { path: '/requests', show: RequestsRoute, prerender: true },
  ],
};

/** The list of incidents and requests, with its query kept in the URL. */
function TicketsRoute({ search, setSearch }: ScreenProps) {
  return (
    <TicketsScreen
      title={ticketsLabel(useText())}
      query={readTicketQuery(search)}
      onQuery={(next) => {
        setSearch(ticketParams(next));
      }}
    />
  );
}

/** The list of requests only, with its query kept in the URL. */
function RequestsRoute({ search, setSearch }: ScreenProps) {
  return (
    <TicketsScreen
      title={requestsLabel(useText())}
      only="request"
      query={readTicketQuery(search)}
      onQuery={(next) => {
        setSearch(ticketParams(next));
      }}
    />
  );
}
