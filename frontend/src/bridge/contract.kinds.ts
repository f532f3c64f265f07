import type {
  Difference,
  Choice,
  Condition,
  Entry,
  FieldRule,
  FieldType,
  NextStatus,
  Phase,
  PriorityState,
  RecordView,
  Ref,
  Values,
} from './contract';
import type { Facet, Row } from './contract.lists';
import type { Approval } from './contract.requests';
import type { Parked } from './contract.waiting';

/** A field as its kind defines it. */
export interface KindField {
  name: string;
  label: string;
  type: FieldType;
  rule: FieldRule;
  /** the kind that a reference points to */
  target?: string;
  choices?: Choice[] | null;
  /** a new record needs it */
  required: boolean;
  /** follows from other fields, or is the program's */
  readOnly: boolean;
  /** of an instant: it means a day */
  day?: boolean;
  /** it is asked for only when one of these holds */
  shownWhen?: Condition[] | null;
  /** lists can be filtered by it, but it is not among what a record is known by first */
  aside?: boolean;
}

export interface KindState {
  key: string;
  label: string;
  phase: Phase;
  initial: boolean;
  steps: { to: string; label: string; required: string[] }[];
}

/** All that the program says of a kind of records. */
export interface KindDetail {
  name: string;
  label: string;
  prefix?: string;
  /** what people call several */
  many: string;
  /** the field that names a record to people */
  title: string;
  fields: KindField[];
  states: KindState[];
  /** fields that a new record needs */
  asked: string[];
  filters: string[];
  sorts: string[];
  /** what its lists can be cut into spans of time by */
  dates: string[];
  /** numbers and amounts that its lists can be cut into spans by */
  figures: string[];
  count: number;
  may: { create: boolean; edit: boolean; import: boolean };
  /** the groups of fields and rules that it is composed of, such as discussed and linked */
  traits: string[];
  /** what fills the form of a new one in advance */
  templates?: FormTemplate[];
}

export interface FormTemplate {
  key: string;
  label: string;
  fields: Values;
  /** what has to be done for a record that is made by it */
  tasks?: string[];
}

/** A record of any kind with what its page shows. */
export interface RecordDetail extends RecordView {
  next: NextStatus[];
  /** by field: texts in Markdown, rendered */
  html: Record<string, string>;
  conversation: Entry[];
  /** left out for a kind without one */
  priority?: PriorityState;
  parked: Parked[];
  /** who has to agree, and how it stands; left out where nobody was asked */
  approval?: Approval;
  /** what changed after the last decision on it */
  sinceDecided?: Difference[];
}

export interface RecordRow extends Row {
  /** who made it; given with any values */
  createdBy?: Ref | null;
  values: Record<string, unknown>;
  /** by field, as people read them */
  words: Record<string, string>;
}

/** Records in columns by one of their fields. */
export interface Board {
  columns: (Facet & { phase?: string; records: Row[] })[];
  leftOut?: string[] | null;
}

/** Records by the day of one of their dates. */
export interface Calendar {
  days: { day: string; count: number; records: (Row & { at: string })[] }[];
  leftOut?: string[] | null;
}

export interface RecordList {
  records: RecordRow[];
  total: number;
  /** records of the list before these */
  offset: number;
  /** of a grouped list: its groups in order, each with how many records it has */
  groups?: Facet[] | null;
  /** filters that mean nothing any more */
  leftOut?: string[] | null;
  next: string | null;
  counts: Record<string, Facet[]>;
  revision: string;
}

/** What a record is to another one, as it reads from this side. */
export interface Meaning {
  as: string;
  label: string;
}

export interface LinkedRecord {
  id: string;
  kind: string;
  number?: string;
  provisional?: string;
  title: string;
  status?: string;
  statusLabel?: string;
  statusPhase?: string;
  /** of an asset: the name of its class's picture */
  icon?: string;
}

/** An asset or a service that a failure reaches, or that is needed, with what is being done about it. */
export interface ImpactNode {
  record: LinkedRecord;
  /** of an asset: the key of its class */
  class?: string;
  /** how far from where it begins */
  steps: number;
  /** it goes on working, and loses a backup or a connection only */
  loose: boolean;
  /** open tickets, problems and the like about it: the newest ones */
  work: LinkedRecord[];
  workCount: number;
}

export interface ImpactEdge {
  from: string;
  to: string;
  as: string;
  label: string;
  loose: boolean;
  /** it leads back to a record on the way to it */
  circle: boolean;
}

export type ImpactDirection = 'breaks' | 'needs';

/** What hangs on a record, or what it needs, as a graph. */
export interface Impact {
  record: LinkedRecord;
  direction: ImpactDirection;
  depth: number;
  nodes: ImpactNode[];
  edges: ImpactEdge[];
  total: number;
  kinds: Facet[];
  further: boolean;
  cut: boolean;
  /** who uses what breaks, or called about it: the first ones */
  people: Ref[];
  peopleCount: number;
}

export interface RecordLinks {
  links: (Meaning & { record: LinkedRecord })[];
  /** what can be chosen for a new one, with the kinds whose records are mostly linked so */
  meanings: (Meaning & { usualWith?: string[] })[];
}
