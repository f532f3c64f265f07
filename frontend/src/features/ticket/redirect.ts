import type { TicketView } from '@/bridge/api.gen';

/** Reports whether a ticket was transferred to another site or merged into another ticket, so that work continues there. */
export const isMovedOrMerged = (ticket: TicketView): boolean => ['moved', 'merged'].includes(ticket.status.phase);
