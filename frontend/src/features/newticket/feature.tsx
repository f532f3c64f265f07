import { wordOf } from '@/lib/search';
import type { Feature, ScreenProps } from '@/records/feature';
import { NewTicketScreen } from './NewTicketScreen';

export const newTicket: Feature = { screens: [{ path: '/tickets/new', show: NewTicket }] };

function NewTicket({ search, setSearch }: ScreenProps) {
  return (
    <NewTicketScreen
      kind={wordOf(search['kind']) === 'request' ? 'request' : 'incident'}
      title={wordOf(search['title'])}
      service={wordOf(search['service'])}
      caller={wordOf(search['caller'])}
      onKind={(next) => {
        setSearch(next === 'request' ? { kind: next } : {});
      }}
    />
  );
}
