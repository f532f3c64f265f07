import type { TicketView } from '@/bridge/api.gen';
import { hasKeys } from '@/lib/hasKeys';

/** Reports whether a ticket is a read-only copy of one in another tool. */
export const isCopy = (ticket: TicketView): boolean =>
  ticket.fields.some(({ name, value }) => name === 'source' && hasKeys(value, 'copy'));

/** Reports whether work on a ticket continues at another site, in a ticket that it was merged into, or in another tool. */
export const isWorkedOnElsewhere = (ticket: TicketView): boolean =>
  ['moved', 'merged'].includes(ticket.status.phase) || isCopy(ticket);
