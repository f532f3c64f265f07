import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { NavCount } from '@/ui/NavCount';
import { useSiteFocus } from '@/state/siteFocus';
import { isTicketKind } from '@/bridge/ticketKinds';

/** A list such as Overdue also changes as time passes, which no event announces. */
const refetchMs = 60_000;

/** Shows the live number of records in a list, beside its sidebar entry. */
export function ListCount({
  kinds,
  request,
}: {
  kinds: readonly string[];
  request: Record<string, string | string[]>;
}) {
  const focus = useSiteFocus();
  const filter = [request['filter'] ?? []].flat();
  const isNarrowed = focus !== '' && !filter.some((one) => one.startsWith('site:')) && kinds.some(isTicketKind);
  const { data } = useQuery({
    ...queries.recordPage(
      kinds,
      { ...request, ...(isNarrowed && { filter: [...filter, `site:${focus}`] }), fields: ['-'] },
      0,
      1,
    ),
    select: (page) => page.total,
    refetchInterval: refetchMs,
  });
  return <NavCount count={data} />;
}
