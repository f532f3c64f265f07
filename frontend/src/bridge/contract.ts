/** The shapes of the API. Times are RFC 3339 text; 64-bit numbers and edit ids are text; ids are UUID text. */
export type * from './contract.kinds';
export type * from './contract.lists';
export type * from './contract.changes';
export type * from './contract.problems';
export type * from './contract.tasks';
export type * from './contract.waiting';
export type * from './files';

import type { Approval } from './contract.requests';
import type { Check } from './contract.care';
import type { ImportPlan, ImportTable } from './contract.imports';
import type { LinkedRecord } from './contract.kinds';
import type { MergedTicket } from './contract.together';
import type { Difference, Parked } from './contract.waiting';

export type { ImportPlan };

/** The program names them; see KindDetail. */
export type Kind = string;
export type TicketKind = 'incident' | 'request';

/** A value of a field: references as id, sets as a list of ids or words. */
export type Value = string | number | boolean | string[] | null;
export type Values = Record<string, Value>;

export interface Ref {
  id: string;
  title: string;
  number?: string;
  kind: string;
}

/** Edit ids: what the author of a change saw in the field. Handed back as it came. */
export type Seen = string[];

export interface HeldValue {
  edit: string;
  value: Value;
  display: string;
  by: Ref | null;
  at: string;
  device: string;
  /** of a text: what its author saw before, as long as that is kept */
  base?: string;
}

export type FieldType =
  'text' | 'markdown' | 'choice' | 'ref' | 'instant' | 'integer' | 'flag' | 'money' | 'entry' | 'link';
export type FieldRule = 'register' | 'text' | 'set' | 'list' | 'counter' | 'state' | 'number' | 'unique';

export interface FieldState {
  name: string;
  label: string;
  type: FieldType;
  rule: FieldRule;
  value: Value;
  display?: string;
  seen: Seen;
  pending: boolean;
  readOnly?: boolean;
  /** of a text: the record that is called so */
  names?: Ref | null;
  /** of an instant: it means a day */
  day?: boolean;
  by?: Ref | null;
  at?: string | null;
  conflicts: HeldValue[];
}

export interface RecordView {
  id: string;
  kind: Kind;
  space: string;
  site: string;
  number: string | null;
  provisional: string;
  title: string;
  archived: boolean;
  pending: number;
  createdAt: string;
  createdBy: Ref | null;
  changedAt: string;
  fields: FieldState[];
  duplicateOf: Ref[];
  /** what a decision on it judges, as it is shown: goes back with the step */
  sight?: string;
  newer?: boolean;
}

export interface Choice {
  key: string;
  label: string;
  hint?: string;
  /** the name of its picture, such as laptop */
  icon?: string;
  phase?: Phase;
}

export type Phase = 'open' | 'paused' | 'resolved' | 'closed';

export interface FormField {
  name: string;
  label: string;
  type: FieldType;
  required: boolean;
  choices?: Choice[] | null;
  default?: Value;
  /** it is asked for only when one of these holds */
  shownWhen?: Condition[] | null;
}

/** That a field has one of some values. */
export interface Condition {
  field: string;
  values: string[] | null;
}

export type Change =
  | { op: 'set'; field: string; value: Value; seen: Seen }
  | { op: 'text'; field: string; value: string; base: string; seen: Seen }
  | { op: 'add' | 'remove'; field: string; value: string; seen?: Seen }
  | { op: 'append'; field: string; item?: string; value: { text: string; files?: string[] } }
  | { op: 'count'; field: string; delta: number }
  | { op: 'transition'; to: string; from: string; with: Values; sight?: string }
  | { op: 'claim'; field: string; value: string; expected: string | null }
  | { op: 'archive' }
  | { op: 'restore' }
  | { op: 'settle'; edit: string };

export interface NewRecord {
  id: string;
  site?: string;
  fields: Values;
  action?: string;
  /** the key of the template that its fields came from; its tasks come with the record */
  template?: string;
}

export type ChangeResult = 'applied' | 'merged' | 'conflict' | 'parked' | 'poison';

export interface HistoryRow {
  edit: string;
  commit: string | null;
  at: string;
  by: Ref | null;
  device: { id: string; name: string };
  action: string;
  field?: string;
  label?: string;
  from?: unknown;
  to?: unknown;
  fromDisplay?: string;
  toDisplay?: string;
  /** the values are dates without a time */
  day?: boolean;
  result: ChangeResult | null;
  record?: Ref;
}

export interface Entry {
  /** the signature and the history below a mail */
  quoted?: string;
  quotedHtml?: string;
  item: string;
  kind: 'reply' | 'note' | 'event';
  text: string;
  html: string;
  by: Ref | null;
  at: string;
  pending: boolean;
  device?: string;
  /** the attached files that belong to it */
  files?: { item: string; name: string; media: string }[] | null;
  /** the merged ticket that it was said on */
  on?: Ref;
  /** its author took it back; somebody may have read it */
  takenBack?: boolean;
}

export interface NextStatus {
  to: string;
  label: string;
  required: FormField[];
  /** fields that may be filled with the step */
  offered?: FormField[];
  allowed: boolean;
  reason?: string;
  /** of the state that it leads to */
  phase?: string;
  /** the states that the record passes on its way, as people call them */
  through?: string[];
  /** tasks that are still to be done, where the step ends the work */
  tasks?: number;
  /** what becomes of the open incidents of a problem that the step fixes */
  frees?: Freed;
}

export interface Freed {
  /** only when one of these holds for what the step is filled with */
  when: Condition[] | null;
  /** on hold for it: they are resolved, and their callers read the resolution */
  solved: { incident: LinkedRecord; caller: string }[];
  /** being worked on: they stay as they are */
  open: LinkedRecord[];
}

export interface SlaClock {
  name: string;
  label: string;
  due: string | null;
  state: 'running' | 'paused' | 'met' | 'breached' | 'cancelled';
  explain: string;
}

export interface PriorityState {
  key: string;
  label: string;
  /** why it is so */
  reason: string;
  /** somebody chose it */
  overridden: boolean;
}

export interface Ticket extends RecordView {
  status: { key: string; label: string; phase: string };
  next: NextStatus[];
  priority: PriorityState;
  conversation: Entry[];
  parked: Parked[];
  clocks: SlaClock[];
  /** the site that the ticket was moved to: this is what stayed behind */
  movedTo?: Whereabouts;
  movedFrom?: Whereabouts;
  /** the ticket that this one stands in, being the same matter */
  mergedInto?: LinkedRecord;
  /** the tickets that stand in this one */
  merged?: MergedTicket[] | null;
  /** who has to agree, and how it stands */
  approval?: Approval;
  /** what was changed since somebody approved or rejected it */
  sinceDecided?: Difference[] | null;
}

export interface Place {
  code: string;
  name: string;
}

export interface Whereabouts extends Place {
  number?: string;
  /** the ticket there, when this device holds that site */
  ticket?: Ref;
}

export interface TicketForm {
  fields: FormField[];
  templates: { key: string; label: string; fields: Values; tasks?: string[] }[];
}

export interface Service extends RecordView {
  next: NextStatus[];
  html: Record<string, string>;
  gate: { ready: boolean; missing: { id: string; name: string }[] };
}

/** What a reader said of an article. */
export interface Remark {
  item: string;
  text: string;
  helped: boolean;
  by: Ref | null;
  at: string;
  answered: boolean;
  answer?: string;
  answerer?: Ref;
}

export interface Article extends RecordView {
  next: NextStatus[];
  html: string;
  /** tickets that were done with it */
  helped: number;
  reviewDue: boolean;
  remarks: Remark[];
  approval?: Approval;
}

/** An article that waits for its owner: its review is due, or readers said something. */
export interface WaitingArticle {
  article: Ref;
  reviewOn?: string;
  remarks: Remark[];
  changedAt: string;
}

export interface Hit {
  id: string;
  kind: Kind;
  number: string | null;
  provisional: string;
  title: string;
  snippet: string;
  status?: string;
  changedAt: string;
  score: number;
}

export interface ConflictItem {
  record: Ref;
  field: string;
  label: string;
  type: FieldType;
  rule: FieldRule;
  shown: HeldValue;
  others: HeldValue[];
  seen: Seen;
  mine: boolean;
}

export interface ConflictPage {
  conflicts: ConflictItem[];
  parked: Parked[];
  total: number;
}

export type SyncState = 'up_to_date' | 'sharing' | 'waiting' | 'cut_off' | 'paused';

export interface Peer {
  device: string;
  name: string;
  role: string;
  address: string;
  person?: Ref | null;
  connected: boolean;
  lastExchange: string | null;
  covered: boolean;
  error?: { code: string; sentence: string } | null;
}

export interface SyncStatus {
  state: SyncState;
  since: string | null;
  sentence: string;
  waiting: number;
  decisions: number;
  /** an administrator shut this device out */
  shutOut?: boolean;
  /** this device's person is inactive, so it no longer syncs */
  inactive?: boolean;
  /** the site was begun anew without this node */
  leftBehind?: boolean;
  embedded: boolean;
  cluster: { id: string; name: string };
  device: { id: string; name: string; person: Ref | null; site: string };
  spaces: { space: string; generation: string; commit: string; digest: string; pending: number }[];
  peers: Peer[];
  clock: { suspicious: boolean; sentence?: string };
  /** the first sync of this device, while it goes on */
  arriving?: Arriving;
  /** what happened to this device's data that its person should know at once */
  notices?: Check[] | null;
}

export interface Arriving {
  /** how many are here; when all are, their history follows */
  records: number;
  of: number;
  /** 0: not known yet */
  perSecond: number;
  secondsLeft: number;
}

export type { Device } from './contract.care';

export interface Member {
  id: string;
  name: string;
  address: string;
  voter: boolean;
  leader: boolean;
  healthy: boolean;
  /** only the leader knows whether it answers */
  unknown?: boolean;
  lag: string;
}

export interface Invite {
  id: string;
  /** for whom it is */
  person?: Ref | null;
  /** shown once, when the invite is made */
  text?: string;
  qrPng?: string;
  role: string;
  expires: string;
  addresses: string[];
  used: string | null;
}

export interface Setup {
  ready: boolean;
  version: string;
  dataFolder: string;
  /** what keeps the encrypted data shut until somebody unlocks it */
  locked?: 'passphrase_missing' | 'passphrase_wrong' | 'keyring_missing' | 'keyring_changed';
  /** that the data of this device was removed, and on whose word */
  wiped?: string;
  person?: Ref | null;
  site?: { code: string; name: string; zone?: string } | null;
  /** the time zone in which times are shown and read: the site's, or else this computer's */
  zone?: string;
  /** the code of a folder that was just encrypted, for those who do not let the program keep it */
  recovery?: string;
  /** secrets were made here that nobody has said to have written down */
  unwritten?: boolean;
}

/** What a person is to write down. */
export interface Secrets {
  /** brings the site back when its nodes are lost */
  recoveryKey?: string;
  /** opens the encrypted folder */
  recoveryCode?: string;
}

export interface Me {
  person: Ref | null;
  may: Record<string, boolean>;
  site: string;
}

export interface Prefs {
  theme: 'system' | 'light' | 'dark';
  density: 'comfortable' | 'compact';
  language: 'system' | 'en' | 'de';
  nearby: boolean;
}

export interface MetaField {
  name: string;
  label: string;
  type: FieldType;
  rule: FieldRule;
  target?: string;
  choices?: Choice[] | null;
  day?: boolean;
  /** it is asked for only when one of these holds */
  shownWhen?: Condition[] | null;
}

export interface Meta {
  kinds: { name: string; label: string; prefix?: string; fields: MetaField[] }[];
  sites: { code: string; name: string }[];
}

export interface ConfigMistake {
  file: string;
  line: number;
  column: number;
  what: string;
  allowed?: string;
  /** what is allowed and looks most like what stands there */
  meant?: string;
}

export interface ConfigFile {
  path: string;
  size: number;
  kind: string;
  changed: boolean;
}

export interface ConfigState {
  branch: string;
  commit: string;
  publishedAt: string | null;
  by?: string | null;
  draft: { changed: number; waiting: boolean };
  problems: ConfigMistake[];
  /** what is passed over, such as names of a newer version */
  notices: ConfigMistake[];
  files: ConfigFile[];
  /** what else could be configured: files, or folders of files, that the draft does not have */
  unused: { pattern: string; means: string }[];
}

export interface ConfigText {
  path: string;
  text: string;
  commit: string;
  schema?: string;
}

/** A configuration file as a form shows it; nothing of it is saved. */
export interface ConfigForm {
  text: string;
  value: Record<string, unknown>;
  problems: ConfigMistake[] | null;
  opens: { from: string; to: string }[] | null;
  zone?: string;
}

export interface Holiday {
  from: string;
  to: string;
  yearly: boolean;
  name: string;
  group: string;
}

/** What a rule would have done to the records that are here. */
export interface Rehearsal {
  records: number;
  since: string;
  left: number;
  met: number;
  times: number;
  examples: (Pick<Ref, 'id' | 'kind' | 'title'> & { number: string; at: string; times: number })[];
}

/** What a change of calendars and service levels would do to open tickets. */
export interface LevelEffects {
  past?: { tickets: number; left: number; kept?: number; would?: number };
  tickets: number;
  left: number;
  earlier: number;
  later: number;
  overdue: number;
  examples: { id: string; number: string; title: string; before: string | null; after: string | null }[] | null;
}

export interface ConfigCommit {
  hash: string;
  author: string;
  at: string;
  message: string;
  published: boolean;
}

export interface DiffLine {
  op: ' ' | '+' | '-';
  old?: number;
  new?: number;
  text: string;
}

export interface FileDiff {
  path: string;
  status: string;
  lines: DiffLine[];
}

export interface Published {
  state: 'published' | 'waiting' | 'merged' | 'conflict' | 'refused' | 'nothing';
  commit: string;
  problems?: ConfigMistake[];
  conflicts?: string[];
}

export interface Runbook {
  path: string;
  title: string;
  html: string;
}

export type ImportForm = 'auto' | 'servicenow-log' | 'csv' | 'jsonl';
export type ImportState = 'receiving' | 'planning' | 'planned' | 'running' | 'done' | 'cancelled' | 'failed';

export interface ImportJob {
  id: string;
  name: string;
  state: ImportState;
  done: number;
  total: number;
  rate: number;
  plan?: ImportPlan | null;
  result?: ImportPlan | null;
  columns?: string[] | null;
  /** the mapping in use, as YAML */
  mapping?: string;
  table?: ImportTable | null;
  problem?: { code: string; detail: string } | null;
}

/** What changed: small, sent after it is stored. Empty `ids` with `kinds` means many. */
export interface Changed {
  revision: string;
  ids: string[];
  kinds: string[];
  sync: boolean;
  config: boolean;
  /** records that somebody else has opened or left, or on which they write */
  present?: string[];
}

export type * from './contract.bundles';
