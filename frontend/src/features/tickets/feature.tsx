import { IconBookmark, IconInbox, IconShoppingBag, IconTicket } from '@tabler/icons-react';
import { readTicketQuery, ticketParams } from '@/lib/ticketQuery';
import { useLanguage } from '@/state/language';
import type { Feature, ScreenProps } from '@/records/feature';
import { TicketsScreen } from './TicketsScreen';

const ticketsLabel = { en: 'Tickets', de: 'Tickets' };
const requestsLabel = { en: 'Requests', de: 'Anfragen' };

/** The ticket lists. The ticket page and the new-ticket form are separate features. */
export const tickets: Feature = {
  kinds: [
    {
      kind: 'incident',
      icon: IconTicket,
      singular: { en: 'Incident', de: 'Störung' },
      plural: { en: 'Incidents', de: 'Störungen' },
      list: { to: '/tickets', search: { kind: 'incident' } },
      page: '/tickets/$id',
      form: { to: '/tickets/new' },
      typeAheadField: 'new-ticket',
      inNewMenu: { en: 'Something is broken', de: 'Etwas ist kaputt' },
      imported: true,
    },
    {
      kind: 'request',
      icon: IconShoppingBag,
      singular: { en: 'Request', de: 'Anfrage' },
      plural: requestsLabel,
      list: { to: '/requests' },
      page: '/tickets/$id',
      form: { to: '/tickets/new', search: { kind: 'request' } },
      typeAheadField: 'new-ticket',
      inNewMenu: { en: 'Someone needs something', de: 'Jemand braucht etwas' },
      imported: true,
    },
    {
      kind: 'view', // Selected above the lists; it has no navigation entry.
      icon: IconBookmark,
      singular: { en: 'Saved view', de: 'Gespeicherte Ansicht' },
      plural: { en: 'Saved views', de: 'Gespeicherte Ansichten' },
      list: { to: '/tickets' },
      page: '/tickets',
    },
  ],
  navEntries: [
    { to: '/tickets', label: ticketsLabel, icon: IconInbox, key: 't' },
    { to: '/requests', label: requestsLabel, icon: IconShoppingBag, key: 'r' },
  ],
  screens: [
    { path: '/tickets', show: TicketsRoute },
    { path: '/requests', show: RequestsRoute },
  ],
};

/** The list of incidents and requests, with its query kept in the URL. */
function TicketsRoute({ search, setSearch }: ScreenProps) {
  return (
    <TicketsScreen
      title={ticketsLabel[useLanguage()]}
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
      title={requestsLabel[useLanguage()]}
      only="request"
      query={readTicketQuery(search)}
      onQuery={(next) => {
        setSearch(ticketParams(next));
      }}
    />
  );
}
