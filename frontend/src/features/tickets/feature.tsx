import { IconBookmark, IconInbox, IconShoppingBag, IconTicket } from '@tabler/icons-react';
import { readTicketQuery, ticketParams } from '@/lib/ticketQuery';
import { useLanguage } from '@/state/language';
import type { Feature, ScreenProps } from '@/records/feature';
import { TicketsScreen } from './TicketsScreen';

const ticketsWords = { en: 'Tickets', de: 'Tickets' };
const requestsWords = { en: 'Requests', de: 'Anfragen' };

/** The lists of tickets; a single one and the form have their own folders. */
export const tickets: Feature = {
  kinds: [
    {
      kind: 'incident',
      icon: IconTicket,
      one: { en: 'Incident', de: 'Störung' },
      many: { en: 'Incidents', de: 'Störungen' },
      list: { to: '/tickets', search: { kind: 'incident' } },
      page: '/tickets/$id',
      form: { to: '/tickets/new' },
      opens: 'new-ticket',
      inNewMenu: { en: 'Something is broken', de: 'Etwas ist kaputt' },
      imported: true,
    },
    {
      kind: 'request',
      icon: IconShoppingBag,
      one: { en: 'Request', de: 'Anfrage' },
      many: requestsWords,
      list: { to: '/requests' },
      page: '/tickets/$id',
      form: { to: '/tickets/new', search: { kind: 'request' } },
      opens: 'new-ticket',
      inNewMenu: { en: 'Someone needs something', de: 'Jemand braucht etwas' },
      imported: true,
    },
    {
      kind: 'view', // chosen above the lists, and no place of its own
      icon: IconBookmark,
      one: { en: 'Saved view', de: 'Gespeicherte Ansicht' },
      many: { en: 'Saved views', de: 'Gespeicherte Ansichten' },
      list: { to: '/tickets' },
      page: '/tickets',
    },
  ],
  places: [
    { to: '/tickets', label: ticketsWords, icon: IconInbox, key: 't' },
    { to: '/requests', label: requestsWords, icon: IconShoppingBag, key: 'r' },
  ],
  screens: [
    { path: '/tickets', show: Tickets },
    { path: '/requests', show: Requests },
  ],
};

function Tickets({ search, setSearch }: ScreenProps) {
  return (
    <TicketsScreen
      title={ticketsWords[useLanguage()]}
      query={readTicketQuery(search)}
      onQuery={(next) => {
        setSearch(ticketParams(next));
      }}
    />
  );
}

function Requests({ search, setSearch }: ScreenProps) {
  return (
    <TicketsScreen
      title={requestsWords[useLanguage()]}
      only="request"
      query={readTicketQuery(search)}
      onQuery={(next) => {
        setSearch(ticketParams(next));
      }}
    />
  );
}
