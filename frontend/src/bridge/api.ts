import type { AskedOf, ClockNotice, FormCheck, RequestForm } from './contract.requests';
import type {
  ShiftAttention,
  FittingArticle,
  Handovers,
  Macro,
  MadeOn,
  ManyChanged,
  ManyWish,
  Meant,
  MentionedOn,
  PartsAnswer,
  PresentPerson,
  ReadyReply,
  TicketPart,
} from './contract.together';
import type {
  Article,
  Attachments,
  Board,
  BundleInfo,
  BundleJob,
  BundleWish,
  Calendar,
  Candidate,
  ConfigCommit,
  ConfigForm,
  ConfigState,
  ConfigText,
  ConflictPage,
  Device,
  FileDiff,
  FilePolicy,
  HistoryRow,
  Hit,
  Holiday,
  Impact,
  ImportForm,
  ImportJob,
  Invite,
  Kind,
  KindDetail,
  KnownError,
  Aftermath,
  Agenda,
  ChangeNotice,
  DueReview,
  LinkedRecord,
  PeriodTimes,
  TrackRecord,
  ChangeSchedule,
  ChangeRisk,
  Clashes,
  ClashingChange,
  LevelEffects,
  Rehearsal,
  Me,
  Meta,
  NewRecord,
  Page,
  Place,
  Prefs,
  ConfigMistake,
  Published,
  RecordDetail,
  RecordLinks,
  RecordList,
  RecordView,
  Ref,
  Row,
  Runbook,
  Secrets,
  Service,
  Setup,
  SyncStatus,
  Task,
  Ticket,
  TicketForm,
  TicketKind,
  Upload,
  WaitingEdit,
  WorkaroundView,
  WaitingArticle,
} from './contract';
import type { Backup, Care, Check, Members, Renumbering } from './contract.care';
import type {
  AssetValue,
  AssetValues,
  ContractReminder,
  ContractTerms,
  Endings,
  LicencePosition,
  SupplierScore,
} from './contract.contracts';
import type { KeptDraft } from './contract.drafts';
import type { ImportCorrections } from './contract.imports';
import type { HandOver, ListedStocktake, Scanned, Stocktake, Supply, UntidyAssets } from './contract.stock';
import type { DayOfJobs, JobVisits } from './contract.visits';
import { addressOf, call, callText, type EditBody, type Query, to } from './http';
import { inWindow } from './window';

type Signal = AbortSignal | undefined;

/** The paths of the kinds that have a list of their own. */
export const listPaths = {
  service: '/services',
  article: '/articles',
  person: '/people',
  team: '/teams',
  site: '/sites',
} as const;
export type ListKind = keyof typeof listPaths;

/** The program takes no more changes to give up in one step. */
const givenUpAtOnce = 200;

/** Secrets that were made stay with the program until `secretsWritten`, so that a reload loses none. */
const kept = { keep: 'true' };

/** Every operation of the program. Nothing else in the interface calls it. */
export const api = {
  setup: (signal?: Signal) => call<Setup>('GET', to('/setup'), { signal }),
  startSite: (body: {
    name: string;
    code: string;
    person: string;
    zone: string;
    starter: boolean;
    sample: boolean;
    tickets?: number;
    encrypt: boolean;
    passphrase?: string;
    language: 'en' | 'de';
  }) => call<Setup>('POST', to('/setup/site'), { body, query: kept }),
  joinSite: (body: {
    invite: string;
    person?: string;
    device?: string;
    encrypt: boolean;
    passphrase?: string;
    new?: boolean;
  }) => call<Setup>('POST', to('/setup/join'), { body, query: kept }),
  unlock: (body: { passphrase?: string; recoveryCode?: string }) => call<Setup>('POST', to('/setup/unlock'), { body }),
  secrets: (signal?: Signal) => call<Secrets>('GET', to('/setup/secrets'), { signal }),
  secretsWritten: () => call<unknown>('POST', to('/setup/secrets/written')),
  me: (signal?: Signal) => call<Me>('GET', to('/me'), { signal }),
  meta: (signal?: Signal) => call<Meta>('GET', to('/meta'), { signal }),
  kinds: (signal?: Signal) => call<{ kinds: KindDetail[] }>('GET', to('/kinds'), { signal }),
  prefs: (signal?: Signal) => call<Prefs>('GET', to('/prefs'), { signal }),
  savePrefs: (body: Prefs) => call<Prefs>('PUT', to('/prefs'), { body }),
  drafts: (signal?: Signal) => call<{ drafts: KeptDraft[] }>('GET', to('/drafts'), { signal }),
  /** Keeps what is being typed; the value null forgets it. The native window is closed once it is told that nothing is on its way, so there it need not outlive the page. */
  keepDraft: (body: KeptDraft & { page: string; turn: number }) =>
    call<unknown>('PUT', to('/drafts'), { body, outlives: !inWindow() }),
  opened: (signal?: Signal) => call<{ records: Ref[] }>('GET', to('/opened'), { signal }),
  noteOpened: (id: string) => call<unknown>('POST', to('/opened'), { body: { id } }),

  record: (id: string, signal?: Signal) => call<RecordView>('GET', to('/records/{id}', { id }), { signal }),
  /** The same, with all that its page shows. */
  detail: (id: string, signal?: Signal) => call<RecordDetail>('GET', to('/records/{id}', { id }), { signal }),
  records: (query: Query, signal?: Signal) => call<RecordList>('GET', to('/records'), { query, signal }),
  board: (query: Query, signal?: Signal) => call<Board>('GET', to('/board'), { query, signal }),
  calendar: (query: Query, signal?: Signal) => call<Calendar>('GET', to('/calendar'), { query, signal }),
  /** What a record has to do with others, seen from it. */
  links: (id: string, signal?: Signal) => call<RecordLinks>('GET', to('/records/{id}/links', { id }), { signal }),
  link: (id: string, body: { as: string; to: string }) =>
    call<RecordLinks>('POST', to('/records/{id}/links', { id }), { body }),
  unlink: (id: string, body: { as: string; to: string }) =>
    call<RecordLinks>('POST', to('/records/{id}/links/remove', { id }), { body }),
  /** What breaks if it fails, or what it needs. */
  impact: (id: string, query: Query, signal?: Signal) =>
    call<Impact>('GET', to('/records/{id}/impact', { id }), { query, signal }),
  /** What has to be done for a record, in its order. */
  tasks: (id: string, signal?: Signal) => call<{ tasks: Task[] }>('GET', to('/records/{id}/tasks', { id }), { signal }),
  /** Puts a task before another one of the same record, or last. */
  moveTask: (id: string, before?: string) =>
    call<unknown>('POST', to('/tasks/{id}/move', { id }), { body: before === undefined ? {} : { before } }),
  create: (kind: Kind, body: NewRecord) => call<RecordView>('POST', to('/records/{id}', { id: kind }), { body }),
  change: (id: string, body: EditBody) => call<RecordView>('POST', to('/records/{id}/changes', { id }), { body }),
  jobs: (zone: string, signal?: Signal) => call<DayOfJobs>('GET', to('/jobs'), { query: { zone }, signal }),
  visits: (id: string, signal?: Signal) => call<JobVisits>('GET', to('/records/{id}/visits', { id }), { signal }),
  stocktake: (id: string, signal?: Signal) => call<Stocktake>('GET', to('/records/{id}/stocktake', { id }), { signal }),
  stocktakes: (signal?: Signal) => call<{ stocktakes: ListedStocktake[] }>('GET', to('/stocktakes'), { signal }),
  stocktakeAddress: (id: string, query: Query) => addressOf(to('/records/{id}/stocktake/export', { id }), query),
  /** Notes a device that was seen: by the code on it, or by its id. */
  scan: (id: string, body: { code: string } | { asset: string }) =>
    call<Scanned>('POST', to('/records/{id}/scans', { id }), { body }),
  supplies: (signal?: Signal) => call<{ supplies: Supply[] }>('GET', to('/supplies'), { signal }),
  /** Puts pieces into a store, or takes some out where the amount is below zero. */
  bookSupply: (id: string, body: { amount: number; for?: string }) =>
    call<Supply>('POST', to('/supplies/{id}/book', { id }), { body }),
  handOver: (body: HandOver) => call<RecordView>('POST', to('/assets/hand-over'), { body }),
  receiptAddress: (id: string, query: Query) => addressOf(to('/records/{id}/receipt', { id }), query),
  untidy: (signal?: Signal) => call<UntidyAssets>('GET', to('/assets/untidy'), { signal }),
  mergeAsset: (id: string, into: string, language: string) =>
    call<RecordView>('POST', to('/assets/{id}/merge', { id }), { query: { language }, body: { into } }),
  labelsAddress: (query: Query) => addressOf(to('/assets/labels'), query),
  /** Where documents are read from. */
  reportAddress: (id: string, query: Query) => addressOf(to('/records/{id}/visits/report', { id }), query),
  paperAddress: (id: string, query: Query) => addressOf(to('/records/{id}/paper', { id }), query),
  runbookAddress: (query: Query) => addressOf(to('/runbooks/paper'), query),
  fittingArticles: (text: string, signal?: Signal) =>
    call<{ articles: FittingArticle[] }>('GET', to('/articles/fitting'), { query: { text }, signal }),
  contractTerms: (id: string, zone: string, signal?: Signal) =>
    call<ContractTerms>('GET', to('/contracts/{id}/terms', { id }), { query: { zone }, signal }),
  contractReminders: (zone: string, signal?: Signal) =>
    call<{ reminders: ContractReminder[] }>('GET', to('/contracts/reminders'), { query: { zone }, signal }),
  renewContract: (id: string, zone: string) =>
    call<RecordView>('POST', to('/contracts/{id}/renew', { id }), { query: { zone } }),
  noteReminder: (id: string, zone: string) =>
    call<RecordView>('POST', to('/contracts/{id}/noted', { id }), { query: { zone } }),
  licencePosition: (id: string, zone: string, signal?: Signal) =>
    call<LicencePosition>('GET', to('/licences/{id}/position', { id }), { query: { zone }, signal }),
  supplierScore: (id: string, zone: string, signal?: Signal) =>
    call<SupplierScore>('GET', to('/suppliers/{id}/score', { id }), { query: { zone }, signal }),
  endings: (query: Query, signal?: Signal) => call<Endings>('GET', to('/endings'), { query, signal }),
  endingsAddress: (query: Record<string, string | readonly string[]>) => addressOf(to('/endings/export'), query),
  assetValue: (id: string, zone: string, signal?: Signal) =>
    call<AssetValue>('GET', to('/assets/{id}/value', { id }), { query: { zone }, signal }),
  assetValues: (query: Query, signal?: Signal) => call<AssetValues>('GET', to('/assets/values'), { query, signal }),
  assetValuesAddress: (query: Record<string, string | readonly string[]>) =>
    addressOf(to('/assets/values/export'), query),
  waitingArticles: (signal?: Signal) =>
    call<{ articles: WaitingArticle[] }>('GET', to('/articles/waiting'), { signal }),
  readyReplies: (id: string, signal?: Signal) =>
    call<{ replies: ReadyReply[] }>('GET', to('/records/{id}/replies', { id }), { signal }),
  clockNotices: (signal?: Signal) => call<{ notices: ClockNotice[] }>('GET', to('/clock-notices'), { signal }),
  approvals: (signal?: Signal) => call<{ records: AskedOf[] }>('GET', to('/approvals'), { signal }),
  vote: (id: string, body: { approve: boolean; reason: string; round: string; meeting?: string }) =>
    call<RecordView>('POST', to('/records/{id}/vote', { id }), { body }),
  reassignApproval: (id: string, body: { from?: string; to: string }) =>
    call<RecordView>('POST', to('/records/{id}/reassign-approval', { id }), { body }),
  forms: (service: string, signal?: Signal) =>
    call<{ forms: RequestForm[] }>('GET', to('/forms'), { query: { service }, signal }),
  checkForm: (key: string, answers: Record<string, string>, signal?: Signal) =>
    call<FormCheck>('POST', to('/forms/{key}/check', { key }), { body: { answers }, signal }),
  requestForm: (key: string, body: { id: string; service: string; caller: string; answers: Record<string, string> }) =>
    call<Ticket>('POST', to('/forms/{key}/request', { key }), { body }),
  /** Says that a record is open here, and gives who else has it open. Nothing of it is stored. */
  presence: (id: string, says: 'open' | 'writes' | 'left') =>
    call<{ people: PresentPerson[] }>('POST', to('/records/{id}/presence', { id }), { body: { says } }),
  macros: (kinds: readonly string[], signal?: Signal) =>
    call<{ macros: Macro[] }>('GET', to('/macros'), { query: { kind: kinds }, signal }),
  changeMany: (body: Meant & ManyWish) => call<ManyChanged>('POST', to('/records/changes'), { body }),
  /** What the last shift left for the teams of whoever works here. */
  handovers: (signal?: Signal) => call<Handovers>('GET', to('/handovers'), { signal }),
  /** What a team, or everybody, has to look at in the next shift. */
  attention: (team: string, signal?: Signal) =>
    call<ShiftAttention>('GET', to('/handovers/attention'), {
      query: team === '' ? {} : { team },
      signal,
    }),
  /** Where this person was mentioned and has not looked since. */
  mentions: (signal?: Signal) => call<{ mentions: MentionedOn[] }>('GET', to('/mentions'), { signal }),
  /** The tickets that are part of one. */
  ticketParts: (id: string, signal?: Signal) =>
    call<{ parts: TicketPart[] }>('GET', to('/tickets/{id}/parts', { id }), { signal }),
  answerParts: (id: string, body: PartsAnswer) =>
    call<ManyChanged>('POST', to('/tickets/{id}/parts/answer', { id }), { body }),
  undoMany: (edits: readonly MadeOn[]) => call<ManyChanged>('POST', to('/records/changes/undo'), { body: { edits } }),
  releaseNotes: (id: string, language: string, signal?: Signal) =>
    call<{ notes: string }>('GET', to('/releases/{id}/notes', { id }), { query: { language }, signal }),
  /** planned: as if the change were done then */
  clashes: (id: string, signal?: Signal, planned?: { start: string; end: string }) =>
    call<Clashes>('GET', to('/changes/{id}/clashes', { id }), { ...(planned && { query: planned }), signal }),
  changeSchedule: (query: { from: string; to: string; by: string }, signal?: Signal) =>
    call<ChangeSchedule>('GET', to('/changes/schedule'), { query, signal }),
  changeCalendarAddress: () => addressOf(to('/changes/calendar.ics'), {}),
  periodTimes: (body: { text: string; zone: string }) =>
    call<PeriodTimes>('POST', to('/config/period-times'), { body }),
  aftermath: (id: string, signal?: Signal) => call<Aftermath>('GET', to('/changes/{id}/aftermath', { id }), { signal }),
  recentChanges: (id: string, signal?: Signal) =>
    call<{ changes: LinkedRecord[] }>('GET', to('/tickets/{id}/recent-changes', { id }), { signal }),
  dueReviews: (signal?: Signal) => call<{ reviews: DueReview[] }>('GET', to('/changes/reviews'), { signal }),
  changeSuccess: (signal?: Signal) => call<TrackRecord>('GET', to('/changes/success'), { signal }),
  changeNotice: (id: string, query: Query, signal?: Signal) =>
    call<ChangeNotice>('GET', to('/changes/{id}/notice', { id }), { query, signal }),
  sendNotice: (id: string, text: string) =>
    call<RecordView>('POST', to('/changes/{id}/notice', { id }), { body: { text } }),
  agenda: (id: string, signal?: Signal) => call<Agenda>('GET', to('/meetings/{id}/agenda', { id }), { signal }),
  addMinute: (id: string, body: { change: string; text: string }) =>
    call<RecordView>('POST', to('/meetings/{id}/minutes', { id }), { body }),
  attend: (id: string, present: boolean) =>
    call<RecordView>('POST', to('/meetings/{id}/attendance', { id }), { body: { present } }),
  clashing: (signal?: Signal) => call<{ changes: ClashingChange[] }>('GET', to('/changes/clashing'), { signal }),
  changeRisk: (id: string, signal?: Signal) => call<ChangeRisk>('GET', to('/changes/{id}/risk', { id }), { signal }),
  answerRisk: (id: string, answers: Record<string, number>) =>
    call<ChangeRisk>('POST', to('/changes/{id}/risk', { id }), { body: { answers } }),
  candidates: (signal?: Signal) => call<{ candidates: Candidate[] }>('GET', to('/problems/candidates'), { signal }),
  knownErrors: (query: { text: string; service: string }, signal?: Signal) =>
    call<{ errors: KnownError[] }>('GET', to('/problems/known-errors'), { query, signal }),
  makeProblem: (incidents: string[]) => call<RecordView>('POST', to('/problems/behind'), { body: { incidents } }),
  workaround: (id: string, signal?: Signal) =>
    call<WorkaroundView>('GET', to('/problems/{id}/workaround', { id }), { signal }),
  sendWorkaround: (id: string, body: { text: string; incidents: string[] }) =>
    call<{ told: number }>('POST', to('/problems/{id}/workaround', { id }), { body }),
  removeContent: (id: string, body: { field: string; item?: string; why: string }) =>
    call<RecordView>('POST', to('/records/{id}/remove', { id }), { body }),
  history: (id: string, signal?: Signal) =>
    call<{ changes: HistoryRow[] }>('GET', to('/records/{id}/history', { id }), { signal }),
  allHistory: (query: Query, signal?: Signal) =>
    call<{ changes: HistoryRow[]; next?: string | null }>('GET', to('/history'), { query, signal }),

  tickets: (query: Query, signal?: Signal) => call<Page<Row>>('GET', to('/tickets'), { query, signal }),
  ticket: (id: string, signal?: Signal) => call<Ticket>('GET', to('/tickets/{id}', { id }), { signal }),
  take: (id: string, expectedAssignee: string | null) =>
    call<Ticket>('POST', to('/tickets/{id}/take', { id }), { body: { expectedAssignee } }),
  places: (signal?: Signal) => call<{ places: Place[] }>('GET', to('/places'), { signal }),
  moveTicket: (id: string, site: string) => call<Ticket>('POST', to('/tickets/{id}/move', { id }), { body: { site } }),
  reply: (id: string, body: { text: string; item: string; files?: string[] }) =>
    call<Ticket>('POST', to('/tickets/{id}/reply', { id }), { body }),
  note: (id: string, body: { text: string; item: string; files?: string[] }) =>
    call<Ticket>('POST', to('/tickets/{id}/note', { id }), { body }),
  attachments: (id: string, signal?: Signal) =>
    call<Attachments>('GET', to('/records/{id}/attachments', { id }), { signal }),
  /** Announces a file, or asks how much of it is there. */
  beginUpload: (id: string, item: string, body: { name: string; size: number; media: string }) =>
    call<Upload>('PUT', to('/records/{id}/attachments/{item}/upload', { id, item }), { body }),
  /** Hands in the next piece of a file, at most 256 KiB, as base64: the window cannot take other bodies. */
  uploadBytes: (id: string, item: string, offset: number, data: string) =>
    call<Upload>('PUT', to('/records/{id}/attachments/{item}/bytes', { id, item }), { body: { offset, data } }),
  attach: (
    id: string,
    item: string,
    body: { name: string; size: number; media: string; sha256?: string; signer?: string; signed?: string },
  ) => call<Attachments>('POST', to('/records/{id}/attachments/{item}/attach', { id, item }), { body }),
  cancelUpload: (id: string, item: string) =>
    call<Upload>('POST', to('/records/{id}/attachments/{item}/cancel', { id, item })),
  fetchAttachment: (id: string, item: string) =>
    call<Attachments>('POST', to('/records/{id}/attachments/{item}/fetch', { id, item })),
  /** Where a file's content is read from. */
  contentAddress: (id: string, item: string) => addressOf(to('/records/{id}/attachments/{item}/content', { id, item })),
  filePolicy: (signal?: Signal) => call<FilePolicy>('GET', to('/prefs/files'), { signal }),
  saveFilePolicy: (body: { keep: string; days: number; megabytes: number }) =>
    call<FilePolicy>('PUT', to('/prefs/files'), { body }),
  ticketForm: (kind: TicketKind, signal?: Signal) =>
    call<TicketForm>('GET', to('/tickets/form'), { query: { kind }, signal }),

  list: (kind: ListKind, query: Query, signal?: Signal) =>
    call<Page<Row>>('GET', to(listPaths[kind]), { query, signal }),
  service: (id: string, signal?: Signal) => call<Service>('GET', to('/services/{id}', { id }), { signal }),
  article: (id: string, signal?: Signal) => call<Article>('GET', to('/articles/{id}', { id }), { signal }),
  preview: (text: string, signal?: Signal) =>
    call<{ html: string }>('POST', to('/markdown/preview'), { body: { text }, signal }),
  search: (query: { q: string; kind?: string; limit?: number }, signal?: Signal) =>
    call<{ hits: Hit[]; took: string }>('GET', to('/search'), { query, signal }),

  conflicts: (query: Query, signal?: Signal) => call<ConflictPage>('GET', to('/conflicts'), { query, signal }),
  sync: (signal?: Signal) => call<SyncStatus>('GET', to('/sync'), { signal }),
  pause: () => call<SyncStatus>('POST', to('/sync/pause')),
  resume: () => call<SyncStatus>('POST', to('/sync/resume')),
  waiting: (query: Query, signal?: Signal) =>
    call<{ edits: WaitingEdit[]; total: number; next?: string | null }>('GET', to('/sync/waiting'), { query, signal }),
  devices: (signal?: Signal) => call<{ devices: Device[] }>('GET', to('/sync/devices'), { signal }),
  shutOut: (id: string, body: { as: 'left' | 'compromised'; why: string; wipe: boolean }) =>
    call<{ devices: Device[] }>('POST', to('/sync/devices/{id}/shut-out', { id }), { body }),
  letIn: (id: string) => call<{ devices: Device[] }>('POST', to('/sync/devices/{id}/let-in', { id })),
  renameDevice: (id: string, name: string) =>
    call<{ devices: Device[] }>('PUT', to('/sync/devices/{id}/name', { id }), { body: { name } }),
  setSites: (id: string, body: { site: string; sites: string[] }) =>
    call<{ devices: Device[] }>('PUT', to('/sync/devices/{id}/sites', { id }), { body }),
  setAddress: (id: string, address: string) =>
    call<Members>('PUT', to('/sync/members/{id}/address', { id }), { body: { address } }),
  giveUp: async (edits: readonly string[]) => {
    for (let at = 0; at < edits.length; at += givenUpAtOnce)
      await call('POST', to('/sync/give-up'), { body: { edits: edits.slice(at, at + givenUpAtOnce) } });
  },
  retryParked: (edit: string) => call<Ref>('POST', to('/sync/retry'), { body: { edit } }),
  renumbered: (signal?: Signal) => call<{ records: Renumbering[] | null }>('GET', to('/sync/renumbered'), { signal }),
  care: (signal?: Signal) => call<Care>('GET', to('/sync/care'), { signal }),
  backUp: (file: string) => call<Backup>('POST', to('/sync/backup'), { body: { file } }),
  makeRecoveryKey: () => call<{ key: string }>('POST', to('/sync/recovery-key'), { query: kept }),
  members: (signal?: Signal) => call<Members>('GET', to('/sync/members'), { signal }),
  changeMember: (id: string, what: 'promote' | 'remove') =>
    call<unknown>('POST', to(what === 'promote' ? '/sync/members/{id}/promote' : '/sync/members/{id}/remove', { id })),
  invite: (body: { role: 'desktop' | 'node'; site?: string; person?: string; hours?: number }) =>
    call<Invite>('POST', to('/sync/invites'), { body }),
  withdrawInvite: (id: string) => call<unknown>('POST', to('/sync/invites/{id}/withdraw', { id })),
  invites: (signal?: Signal) => call<{ invites: Invite[] }>('GET', to('/sync/invites'), { signal }),

  writeBundle: (body: BundleWish) => call<BundleJob>('POST', to('/bundles'), { body }),
  bundleJob: (id: string, signal?: Signal) => call<BundleJob>('GET', to('/bundles/jobs/{id}', { id }), { signal }),
  cancelBundle: (id: string) => call<BundleJob>('POST', to('/bundles/jobs/{id}/cancel', { id })),
  /** Where a part that was written can be had; it is saved, never read here. */
  bundlePart: (id: string, number: number) =>
    addressOf(to('/bundles/jobs/{id}/parts/{number}', { id, number: String(number) })),
  announceBundleFile: (body: { name: string; size: number }) =>
    call<{ id?: string }>('POST', to('/bundles/files'), { body }),
  bundleChunk: (id: string, n: number, data: string) =>
    call<unknown>('PUT', to('/bundles/files/{id}/chunks/{number}', { id, number: String(n) }), { body: { data } }),
  readBundle: (files: string[]) => call<BundleJob>('POST', to('/bundles/read'), { body: { files } }),
  waitingBundles: (signal?: Signal) =>
    call<{ bundles: BundleInfo[] | null }>('GET', to('/bundles/waiting'), { signal }),
  forgetBundle: (id: string) => call<unknown>('POST', to('/bundles/waiting/{id}/forget', { id })),

  config: (signal?: Signal) => call<ConfigState>('GET', to('/config'), { signal }),
  configFile: (path: string, commit: string | undefined, signal?: Signal) =>
    call<ConfigText>('GET', to('/config/file'), { query: { path, commit }, signal }),
  configShape: (path: string, signal?: Signal) =>
    call<{ means: string; outline: string; begin: string }>('GET', to('/config/shape'), { query: { path }, signal }),
  saveConfigFile: (path: string, body: { text: string; base: string }) =>
    call<{ problems: ConfigMistake[] | null; notices: ConfigMistake[] | null; commit: string }>(
      'PUT',
      to('/config/file'),
      {
        query: { path },
        body,
      },
    ),
  /** Reads a file for a form, or writes the form's value into its text. */
  configForm: (body: { path: string; text: string; value?: Record<string, unknown> }, signal?: Signal) =>
    call<ConfigForm>('POST', to('/config/form'), { body, signal }),
  holidays: (text: string) =>
    call<{ days: Holiday[] | null; left: number; lastYear?: number }>('POST', to('/config/holidays'), {
      body: { text },
    }),
  configEffects: (body: { path?: string; text?: string; all: boolean }, signal?: Signal) =>
    call<LevelEffects>('POST', to('/config/effects'), { body, signal }),
  rehearse: (body: { path: string; text: string; all: boolean }) =>
    call<Rehearsal>('POST', to('/config/rehearsal'), { body }),
  starterNews: (signal?: Signal) => call<{ files: string[] }>('GET', to('/config/starter'), { signal }),
  takeStarterNews: () => call<unknown>('POST', to('/config/starter')),
  configLog: (signal?: Signal) =>
    call<{ commits: ConfigCommit[] }>('GET', to('/config/log'), { query: { limit: 100 }, signal }),
  configDiff: (from: string, until: string, signal?: Signal) =>
    call<{ files: FileDiff[] | null }>('GET', to('/config/diff'), { query: { from, to: until }, signal }),
  publish: (message: string) => call<Published>('POST', to('/config/publish'), { body: { message } }),
  revert: (commit: string) => call<unknown>('POST', to('/config/revert'), { body: { commit } }),
  discard: () => call<unknown>('POST', to('/config/discard')),
  runbooks: (signal?: Signal) => call<{ runbooks: Runbook[] }>('GET', to('/runbooks'), { signal }),

  startImport: (body: { as: ImportForm; name: string; size: number; kind?: string }) =>
    call<ImportJob>('POST', to('/imports'), { body }),
  /** Hands in piece n of the file, at most 256 KiB, as base64: the window cannot take other bodies. */
  importChunk: (id: string, n: number, data: string) =>
    call<ImportJob>('PUT', to('/imports/{id}/chunks/{number}', { id, number: String(n) }), { body: { data } }),
  planImport: (id: string, mapping?: string, corrections: ImportCorrections = {}) =>
    call<ImportJob>('POST', to('/imports/{id}/dry-run', { id }), { body: { mapping, ...corrections } }),
  runImport: (id: string) => call<ImportJob>('POST', to('/imports/{id}/run', { id })),
  cancelImport: (id: string) => call<ImportJob>('POST', to('/imports/{id}/cancel', { id })),
  importJob: (id: string, signal?: Signal) => call<ImportJob>('GET', to('/imports/{id}', { id }), { signal }),
  /** Where a list is read from as a table. */
  tableAddress: (query: Record<string, string | readonly string[]>) => addressOf(to('/records/export'), query),
  exportAll: (files: boolean) => callText('POST', to('/exports'), { query: { files } }),
  doctor: () => call<{ checks: Check[] }>('POST', to('/doctor')),
};
