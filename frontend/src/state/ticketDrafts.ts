import type { TicketKind } from '@/bridge/ticketKinds';
import { draftsOf, dropDraft, readDraft, writeDraft } from './drafts';

const current = (kind: TicketKind) => `new-${kind}`;

/** Keeps what the form of a new ticket holds beside it, for a call that comes in between. */
export function setAside(kind: TicketKind, id: string): void {
  const value = readDraft(current(kind));
  if (value === undefined) return;
  writeDraft(`${current(kind)}/${id}`, value);
  dropDraft(current(kind));
}

/** Unfinished tickets that were set aside, newest first. */
export const asideOf = (kind: TicketKind) => draftsOf(`${current(kind)}/`);

/** Puts one that was set aside back into the form. What stands there must have been set aside before. */
export function takeUp(kind: TicketKind, key: string): void {
  const value = readDraft(key);
  dropDraft(key);
  writeDraft(current(kind), value);
}
