import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { fixedNeighbours, rememberNeighbours } from '@/state/listMemory';
import { useMyself } from '@/state/metadata';
import { Section } from '@/ui/page';
import { TicketLines } from '@/entities/ticket/TicketLines';

const maxShown = 12;

/** Lists up to 12 open, paused or resolved tickets that the user watches, last updated first. Renders nothing if there are none. */
export function WatchedTickets() {
  const t = useText();
  const me = useMyself()?.id ?? '';
  const request = {
    view: 'all',
    filter: [`watchers:${me}`, 'phase:open', 'phase:paused', 'phase:resolved'],
    sort: '-changedAt',
  };
  const { data } = useQuery({
    ...queries.recordPage(['incident', 'request'], request, 0, maxShown),
    enabled: me !== '',
  });
  if (data === undefined || data.rows.length === 0) return null;
  return (
    <Section title={t.ticket.watched} hint={t.ticket.watchedHint}>
      <TicketLines
        rows={data.rows}
        label={t.ticket.watched}
        onOpen={() => {
          rememberNeighbours(fixedNeighbours(data.rows.map((row) => row.id)));
        }}
      />
    </Section>
  );
}
