import type { Ref } from './contract';
import type { LinkedRecord } from './contract.kinds';
import type { Approval } from './contract.requests';

/** Something that a change gets in the way of. */
export interface Clash {
  kind: 'asset' | 'related' | 'person' | 'window' | 'blackout';
  /** the other change; null for a time in which the change is, or is not */
  other: LinkedRecord | null;
  minutes: number;
  asset: Ref | null;
  /** what the other change touches, where it is another asset */
  touches: Ref | null;
  /** of the time for maintenance or the blackout */
  label?: string;
  blocks: boolean;
}

export interface Clashes {
  /** the longest first */
  clashes: Clash[];
  /** the next time at which it would clash with nothing */
  free: string | null;
}

export interface ClashingChange {
  change: LinkedRecord;
  clashes: Clash[];
}

/** How risky a change is, and why. */
export interface ChangeRisk {
  questions: RiskQuestion[];
  /** low, moderate, high or very_high; empty while nobody knows */
  risk: string;
  /** 0 to 100; null while a question is open */
  score: number | null;
  sum: number;
  most: number;
  /** what raises the risk above that */
  condition: string;
}

export interface RiskQuestion {
  key: string;
  label: string;
  weight: number;
  /** from the most harmless to the gravest */
  answers: string[];
  /** the place of the one that was chosen */
  answer: number | null;
  /** what earlier changes say to it; least is the most harmless answer that they allow */
  past?: TrackRecord & { by: 'procedure' | 'team'; least: number };
}

/** Which changes are done when, by what they are about. */
export interface ChangeSchedule {
  rows: ScheduleRow[];
  holidays: { day: string; name: string }[];
  periods: { label: string; blackout: boolean; spans: { from: string; to: string }[] }[];
}

export interface ScheduledChange extends LinkedRecord {
  start: string;
  end: string;
  /** people notice it */
  outage: boolean;
  clashes: number;
}

export interface ScheduleRow {
  about: Ref | null;
  changes: ScheduledChange[];
  /** the places of the periods that hold for any of them */
  periods: number[];
}

export interface TrackRecord {
  done: number;
  successful: number;
}

/** What followed a change. */
export interface Aftermath {
  suspects: LinkedRecord[];
  more: number;
  caused: number;
  reviewBy?: string;
}

export interface DueReview {
  change: LinkedRecord;
  by: string | null;
}

/** What those whom a change affects could be told now. */
export interface ChangeNotice {
  when: '' | 'before' | 'during' | 'after';
  text: string;
  people: Ref[];
  addresses: string[];
  sent: boolean;
}

/** What a meeting of the board has before it. */
export interface Agenda {
  items: AgendaItem[];
  present: Ref[];
  inSession: boolean;
  chairing: boolean;
  attending: boolean;
}

/** What somebody has to know of a change who decides on it in a list. */
export interface ChangeBrief {
  risk: string;
  emergency: boolean;
  start: string | null;
  clashes: number;
}

export interface AgendaItem extends ChangeBrief {
  part: 'decide' | 'review' | 'preapproved' | 'discussed';
  change: LinkedRecord;
  reviewBy?: string;
  approval?: Approval;
  /** whose answer this person's is as well */
  speakFor: Ref[];
  minutes: string[];
}

/** The times of a calendar file, as the configuration writes them. */
export interface PeriodTimes {
  times: { from: string; to: string }[];
  zone: string;
  /** a zone of the file that is not known */
  foreign?: string;
  /** the first future time that was left out because the file has too many */
  omitted?: { from: string; to: string };
}
