import type { Change, Ref } from './contract';
import type { LinkedRecord } from './contract.kinds';

/** The records that a change of many is for: chosen ones, or all of a list. */
export type Meant =
  | { records: readonly string[] }
  | { list: { kind: readonly string[]; view?: string; q?: string; filter?: readonly string[] } };

export interface ManyWish {
  action: string;
  changes?: readonly Change[];
  /** a ready text that each gets, with what it changes */
  reply?: string;
  /** a macro whose changes and texts each gets */
  macro?: string;
  /** tells what would happen, and changes nothing */
  dry?: boolean;
}

/** An edit of a record. */
export interface MadeOn {
  record: string;
  edit: string;
}

/** What became, or would become, of a change of many records. */
export interface ManyChanged {
  changed: number;
  /** records that were so already */
  same: number;
  refused: number;
  /** why records were left as they are, the most frequent reason first */
  reasons: { code: string; sentence: string; count: number; records: Ref[] }[];
  edits: MadeOn[];
  /** what happens to each field of the records that change */
  fields: FieldEffect[];
}

/** What a bulk edit does to one field, counted in records. */
export interface FieldEffect {
  field: string;
  label: string;
  type: string;
  /** the new value; empty where the field is cleared */
  display: string;
  filled: number;
  replaced: number;
  kept: number;
}

/** A text that people send often, filled in for a record, with what it changes. */
export interface ReadyReply {
  key: string;
  label: string;
  text: string;
  /** for colleagues alone */
  note?: boolean;
  changes: Change[];
  /** these changes in words */
  says: string[];
}

/** Somebody who has a record open on another device. */
export interface PresentPerson extends Ref {
  /** they are writing right now */
  writes: boolean;
}

/** Something that people do to records by one key. */
export interface Macro {
  key: string;
  label: string;
  /** the key that does it once the list is open */
  digit?: number;
  kinds: string[];
  /** what it changes, in words */
  says: string[];
  /** what whoever asked is told; words in braces are filled in for each record */
  reply?: string;
  /** what colleagues are told */
  note?: string;
}

/** A published article that may help with what somebody writes about. */
export interface FittingArticle {
  article: LinkedRecord;
  /** Markdown */
  text: string;
  /** records that were done with it */
  helped: number;
}

/** A ticket that stands in another one, with whoever waits for its outcome. */
export interface MergedTicket extends LinkedRecord {
  caller?: string;
  /** by their names */
  watchers?: string[] | null;
}

/** A ticket that is part of another one. */
export interface TicketPart extends LinkedRecord {
  caller?: string;
  /** where its caller is */
  place?: string;
}

/** What all open parts of a ticket are told. */
export interface PartsAnswer {
  text: string;
  /** the resolution code that they are resolved with; empty: they stay open */
  resolve?: string;
  /** the ticket too whose parts they are */
  itself?: boolean;
  dry?: boolean;
}

/** A record on which somebody wants this person to look. */
export interface MentionedOn {
  record: LinkedRecord;
  text: string;
  by: Ref | null;
  at?: string;
}

/** A note that the next shift has not taken over yet. */
export interface HandoverNote {
  id: string;
  html: string;
  team?: Ref;
  by: Ref | null;
  at: string;
  pending: boolean;
}

export interface Handovers {
  notes: HandoverNote[];
  /** the teams of whoever works here */
  teams: Ref[];
}

/** A ticket that the next shift has to look at. */
export interface AttentionTicket extends LinkedRecord {
  due?: string;
  heldUntil?: string;
}

/** What a hand-over note begins with, and how many tickets it has no room for. */
export interface ShiftAttention {
  tickets: AttentionTicket[];
  moreComing: number;
  moreOverdue: number;
}

/** How many records the program changes in one step: `desk.TogetherMax`. */
export const togetherMax = 20_000;
