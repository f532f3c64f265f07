export type TicketKind = 'incident' | 'request';

export const ticketKinds: readonly string[] = ['incident', 'request'] satisfies TicketKind[];

/** Reports whether a kind is incident or request, which have their own lists and operations. */
export function isTicketKind(kind: string): kind is TicketKind {
  return ticketKinds.includes(kind);
}
