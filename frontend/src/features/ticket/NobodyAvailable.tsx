import { useQuery } from '@tanstack/react-query';
import type { TicketView } from '@/bridge/api.gen';
import { loaderOf } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import { RecordLink } from '@/records/links';
import { useText } from '@/state/language';
import { rawText } from '@/state/mutations';
import classes from './ticket.module.css';

/** Says that automatic assignment has nobody for a ticket. Only an open, unassigned ticket with a team makes a request. */
export function NobodyAvailable({ ticket }: { ticket: TicketView }) {
  const valueOf = (field: string) => rawText(ticket.fields.find(({ name }) => name === field)?.value);
  const team = valueOf('team');
  const isWaiting = team !== '' && valueOf('assignee') === '' && ticket.status.phase === 'open' && !ticket.archived;
  return isWaiting ? <Notice id={ticket.id} team={team} /> : null;
}

function Notice({ id, team }: { id: string; team: string }) {
  const t = useText();
  const { data } = useQuery({
    queryKey: keys.availability(id),
    queryFn: loaderOf('/tickets/{id}/availability', { path: { id } }),
  });
  if (data?.nobodyAvailable !== true) return null;
  return (
    <p className={classes.nobodyAvailable}>
      {t.routing.nobodyAvailable} <RecordLink record={{ id: team, kind: 'team', title: t.routing.viewAvailability }} />
    </p>
  );
}
