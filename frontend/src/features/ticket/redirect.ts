import type { TicketView } from '@/bridge/api.gen';

/** Whether the work on a ticket goes on at another site or in another ticket, so that nothing of it is decided here. */
export const isElsewhere = (ticket: TicketView): boolean => ['moved', 'merged'].includes(ticket.status.phase);
