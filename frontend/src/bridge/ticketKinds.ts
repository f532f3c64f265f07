export type TicketKind = 'incident' | 'request';

export const ticketKinds: readonly string[] = ['incident', 'request'] satisfies TicketKind[];

/** Tickets have lists and operations of their own. */
export function isTicketKind(kind: string): kind is TicketKind {
  return ticketKinds.includes(kind);
}
