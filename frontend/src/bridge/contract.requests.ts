import type { ChangeBrief, Ref } from './contract';

export type Outcome = 'waiting' | 'approved' | 'refused';

/** Somebody who is asked, with what they said. */
export interface Voter {
  person: Ref;
  vote?: 'yes' | 'no';
  reason?: string;
  /** who voted in their place */
  by?: Ref;
  at?: string;
  pending?: boolean;
}

/** How it stands with a record that people decide on. */
export interface Approval {
  /** goes back with a vote, so that it holds for what was shown */
  round: string;
  outcome: Outcome;
  /** whether a decision is still asked for */
  open: boolean;
  until?: string;
  /** whether this person is asked, or stands in for somebody who is */
  may: boolean;
  /** the time of those who are asked is over, and this person decides alone */
  escalated?: boolean;
  for?: Ref;
  /** the ids of the approvers whose pending approval this person may reassign */
  reassignable?: string[];
  /** nobody is eligible to approve */
  noApprover?: boolean;
  /** it has no approver, and this person may assign one */
  assignable?: boolean;
  groups: { label: string; needed: number; yes: number; outcome: Outcome; advisory?: boolean; people: Voter[] }[];
  late: number;
}

/** A record that waits for this person's decision. */
export interface AskedOf {
  record: Ref;
  approval: Approval;
  change?: ChangeBrief;
}

/** A step to which the running clock of a ticket has come, or the promise that it broke. */
export interface ClockNotice {
  /** stays the same, so that nobody is told twice */
  id: string;
  record: Ref;
  clock: string;
  label: string;
  /** of an agreement: the team or supplier */
  party?: string;
  /** such as 75% or 30 minutes before; left out where the promise is broken */
  step?: string;
  at: string;
  due?: string;
}

export interface FormQuestion {
  key: string;
  label: string;
  hint?: string;
  type: 'text' | 'long' | 'choice' | 'number' | 'date' | 'flag';
  required: boolean;
  min?: number;
  max?: number;
  price?: string;
  choices?: { key: string; label: string; price?: string }[];
}

/** What people fill in to ask for something that a service offers. */
export interface RequestForm {
  key: string;
  label: string;
  description?: string;
  questions: FormQuestion[];
  /** who has to agree */
  approvers: string[];
}

export type WrongAnswer = 'missing' | 'no_choice' | 'no_number' | 'out_of_bounds' | 'no_date' | 'too_long';

/** A form with the answers so far. */
export interface FormCheck {
  /** the questions that are asked with these answers */
  asked: string[];
  wrong: Record<string, WrongAnswer>;
  price: string;
  /** who has to agree with these answers */
  approvers: string[];
}
