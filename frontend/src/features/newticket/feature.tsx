import { firstParam } from '@/lib/search';
import type { Feature, ScreenProps } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';

const { NewTicketScreen } = lazyComponents(() => import('./components'), { core: true });

export const newTicket: Feature = { screens: [{ path: '/tickets/new', show: NewTicket }] };

/** Opens the new ticket screen with the kind, title, service and requester from the URL. */
function NewTicket({ search, setSearch }: ScreenProps) {
  return (
    <NewTicketScreen
      kind={firstParam(search['kind']) === 'request' ? 'request' : 'incident'}
      title={firstParam(search['title'])}
      service={firstParam(search['service'])}
      requester={firstParam(search['caller'])}
      onKind={(next) => {
        const { kind: _kind, ...prefilled } = search;
        setSearch(next === 'request' ? { ...prefilled, kind: next } : prefilled);
      }}
    />
  );
}
