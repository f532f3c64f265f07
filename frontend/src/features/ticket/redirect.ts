import type { Ticket } from '@/bridge/contract';

/** Whether the work on a ticket goes on at another site or in another ticket, so that nothing of it is decided here. */
export const isElsewhere = (ticket: Ticket): boolean => ['moved', 'merged'].includes(ticket.status.phase);
