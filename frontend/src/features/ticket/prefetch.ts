import type { QueryClient } from '@tanstack/react-query';
import type { TicketView } from '@/bridge/api.gen';
import { connectionQueries } from '@/bridge/connections';
import { continuityQueries } from '@/bridge/continuity';
import { keys } from '@/bridge/keys';
import { monitoringQueries } from '@/bridge/monitoring';
import { queries } from '@/bridge/queries';
import { fieldNamed } from '@/records/page/RecordPage';
import { rawText } from '@/state/mutations';
import { latestTicketsOf } from './RequesterCard';
import { devicesOf } from './RequesterDevices';

/**
 * Loads a ticket and the sections of its page in two batches, so that the page is drawn once and not again for each section. A section that
 * is missing here still loads its own data. Errors are left to the page.
 */
export async function prefetchTicket(client: QueryClient, id: string): Promise<void> {
  await client.prefetchQuery(queries.ticket(id));
  const ticket = client.getQueryData<TicketView>(keys.ticket(id));
  if (ticket === undefined) return;
  const textOf = (field: string) => rawText(fieldNamed(ticket, field)?.value);
  void client.prefetchQuery(queries.tasks(id));
  void client.prefetchQuery(queries.attachments(id));
  void client.prefetchQuery(queries.history(id));
  void client.prefetchQuery(queries.links(id));
  void client.prefetchQuery(queries.visits(id));
  void client.prefetchQuery(queries.childTickets(id));
  void client.prefetchQuery(queries.recentChanges(id));
  void client.prefetchQuery(queries.macros([ticket.kind]));
  void client.prefetchQuery(queries.places());
  void client.prefetchQuery(connectionQueries.traffic(id));
  void client.prefetchQuery(connectionQueries.alertLog(id));
  if (textOf('description').trim() !== '') void client.prefetchQuery(queries.preview(textOf('description')));
  if (textOf('caller') !== '') {
    void client.prefetchQuery(queries.basicRecord(textOf('caller')));
    void client.prefetchQuery(latestTicketsOf(textOf('caller')));
    void client.prefetchQuery(devicesOf(textOf('caller')));
  }
  if (ticket.status.phase === 'open') void client.prefetchQuery(queries.suggestedArticles(ticket.title));
  if (ticket.kind !== 'incident') return;
  void client.prefetchQuery(continuityQueries.ticketMajor(id));
  void client.prefetchQuery(monitoringQueries.alertsOf(id));
  if (ticket.status.phase === 'open')
    void client.prefetchQuery(queries.knownErrors(ticket.title.trim(), textOf('service')));
}
