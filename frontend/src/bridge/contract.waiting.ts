import type { Ref } from './contract';

/** What somebody typed into a field. */
export interface TypedText {
  field: string;
  label: string;
  text: string;
}

export interface WaitingEdit {
  edit: string;
  record: Ref;
  action: string;
  at: string;
  by: Ref | null;
  device: string;
  texts: TypedText[];
  newer: boolean;
  /** records that it changes and that nobody makes */
  lacks: string[];
  /** the earlier change of the same device that it waits behind */
  behind?: string;
}

/** A change that could not be applied. */
export interface Parked {
  edit: string;
  record: Ref;
  action: string;
  reason: { code: string; sentence: string };
  /** what was typed stands on the record as a note already */
  kept: boolean;
  by: Ref | null;
  at: string;
  device: string;
  texts: TypedText[];
  mine: boolean;
  /** every field that the edit would change */
  proposed?: ProposedValue[] | null;
  /** what the author of a decision had not seen */
  changed?: Difference[] | null;
}

/** What a parked edit would do to one field. */
export interface ProposedValue {
  /** left out for the edit's own record */
  record?: Ref;
  field: string;
  label: string;
  type: string;
  /** the values are dates without a time */
  day?: boolean;
  effect: 'replace' | 'add' | 'erase';
  current: string[] | null;
  proposed: string[] | null;
}

/** A field that was changed after somebody decided on it, in words. */
export interface Difference {
  field: string;
  label: string;
  then: string;
  now: string;
  /** the values are dates without a time */
  day?: boolean;
}
