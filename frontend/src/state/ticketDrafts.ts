import type { TicketKind } from '@/bridge/ticketKinds';
import { draftsOf, dropDraft, readDraft, writeDraft } from './drafts';

const current = (kind: TicketKind) => `new-${kind}`;

/** Stashes the draft of a new ticket, to free the form for an incoming call. */
export function stashTicketDraft(kind: TicketKind, id: string): void {
  const value = readDraft(current(kind));
  if (value === undefined) return;
  writeDraft(`${current(kind)}/${id}`, value);
  dropDraft(current(kind));
}

/** Returns the stashed drafts, newest first. */
export const stashedTicketDrafts = (kind: TicketKind) => draftsOf(`${current(kind)}/`);

/** Moves a stashed draft back into the form. This overwrites the form's draft, so stash that first. */
export function restoreTicketDraft(kind: TicketKind, key: string): void {
  const value = readDraft(key);
  dropDraft(key);
  writeDraft(current(kind), value);
}
