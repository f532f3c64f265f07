import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { FilteredTickets } from '@/entities/ticket/FilteredTickets';

/** Lists a service's open tickets, including tickets of other services that link to it as affected. */
export function OpenTickets({ id }: { id: string }) {
  const t = useText();
  const request = { view: 'open', filter: [`links:${id}`], fields: ['service'] };
  const { data } = useQuery(queries.recordPage(['incident', 'request'], request, 0));
  return (
    <FilteredTickets
      title={t.catalogue.openTickets}
      emptyText={t.catalogue.noOpenTickets}
      view="open"
      filter={{ service: [id] }}
      linked={(data?.rows ?? []).filter((row) => row.values['service'] !== id)}
    />
  );
}
