import type { TicketKind } from '@/bridge/ticketKinds';
import { draftsOf, dropDraft, readDraft, writeDraft } from './drafts';

const formDraftKey = (kind: TicketKind) => `new-${kind}`;

/** Sets the new-ticket form's draft aside under a key that ends in `id`, so that the form is free for another ticket, such as a call. */
export function stashTicketDraft(kind: TicketKind, id: string): void {
  const value = readDraft(formDraftKey(kind));
  if (value === undefined) return;
  writeDraft(`${formDraftKey(kind)}/${id}`, value);
  dropDraft(formDraftKey(kind));
}

/** Returns the stashed drafts, newest first. */
export const stashedTicketDrafts = (kind: TicketKind) => draftsOf(`${formDraftKey(kind)}/`);

/** Moves a stashed draft back into the form. This overwrites the form's draft, so stash that first. */
export function restoreTicketDraft(kind: TicketKind, key: string): void {
  const value = readDraft(key);
  dropDraft(key);
  writeDraft(formDraftKey(kind), value);
}
