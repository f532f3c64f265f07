import type { Language } from '@/lib/i18n';
import type { MadeOn } from './api.gen';
import type { TicketKind } from './ticketKinds';
import type { ImportCorrections, Kind } from './types';
import { type BodyOf, get, post, postForText, put, type QueryOf, urlOf } from './http';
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

/** The most records that one bulk edit may change: `desk.TogetherMax`. */
export const bulkEditMax = 20_000;

/** The program takes no more changes to give up in one step. */
const givenUpAtOnce = 200;

/** Secrets that were made stay with the program until `secretsWritten`, so that a reload loses none. */
const kept = { keep: true };

/** Every operation of the program. Nothing else in the interface calls it. */
export const api = {
  setup: (signal?: Signal) => get('/setup', { signal }),
  startSite: (body: BodyOf<'/setup/site'>) => post('/setup/site', { body, query: kept }),
  joinSite: (body: BodyOf<'/setup/join'>) => post('/setup/join', { body, query: kept }),
  unlock: (body: BodyOf<'/setup/unlock'>) => post('/setup/unlock', { body }),
  secrets: (signal?: Signal) => get('/setup/secrets', { signal }),
  secretsWritten: () => post('/setup/secrets/written'),
  me: (signal?: Signal) => get('/me', { signal }),
  meta: (signal?: Signal) => get('/meta', { signal }),
  kinds: (signal?: Signal) => get('/kinds', { signal }),
  prefs: (signal?: Signal) => get('/prefs', { signal }),
  savePrefs: (body: BodyOf<'/prefs', 'put'>) => put('/prefs', { body }),
  drafts: (signal?: Signal) => get('/drafts', { signal }),
  /** Keeps what is being typed; the value null forgets it. The native window is closed once it is told that nothing is on its way, so there it need not outlive the page. */
  keepDraft: (body: BodyOf<'/drafts', 'put'>) => put('/drafts', { body, keepalive: !inWindow() }),
  opened: (signal?: Signal) => get('/opened', { signal }),
  noteOpened: (id: string) => post('/opened', { body: { id } }),

  record: (id: string, signal?: Signal) => get('/records/{id}', { path: { id }, signal }),
  /** The same, with all that its page shows. */
  detail: (id: string, signal?: Signal) => get('/records/{id}', { path: { id }, signal }),
  records: (query: QueryOf<'/records'>, signal?: Signal) => get('/records', { query, signal }),
  board: (query: QueryOf<'/board'>, signal?: Signal) => get('/board', { query, signal }),
  calendar: (query: QueryOf<'/calendar'>, signal?: Signal) => get('/calendar', { query, signal }),
  /** What a record has to do with others, seen from it. */
  links: (id: string, signal?: Signal) => get('/records/{id}/links', { path: { id }, signal }),
  link: (id: string, body: BodyOf<'/records/{id}/links'>) => post('/records/{id}/links', { path: { id }, body }),
  unlink: (id: string, body: BodyOf<'/records/{id}/links/remove'>) =>
    post('/records/{id}/links/remove', { path: { id }, body }),
  /** What breaks if it fails, or what it needs. */
  impact: (id: string, query: QueryOf<'/records/{id}/impact'>, signal?: Signal) =>
    get('/records/{id}/impact', { path: { id }, query, signal }),
  /** What has to be done for a record, in its order. */
  tasks: (id: string, signal?: Signal) => get('/records/{id}/tasks', { path: { id }, signal }),
  /** Puts a task before another one of the same record, or last. */
  moveTask: (id: string, before?: string) =>
    post('/tasks/{id}/move', { path: { id }, body: before === undefined ? {} : { before } }),
  create: (kind: Kind, body: BodyOf<'/records/{id}'>) => post('/records/{id}', { path: { id: kind }, body }),
  change: (id: string, body: BodyOf<'/records/{id}/changes'>) => post('/records/{id}/changes', { path: { id }, body }),
  jobs: (zone: string, signal?: Signal) => get('/jobs', { query: { zone }, signal }),
  visits: (id: string, signal?: Signal) => get('/records/{id}/visits', { path: { id }, signal }),
  stocktake: (id: string, signal?: Signal) => get('/records/{id}/stocktake', { path: { id }, signal }),
  stocktakes: (signal?: Signal) => get('/stocktakes', { signal }),
  stocktakeAddress: (id: string, query: QueryOf<'/records/{id}/stocktake/export'>) =>
    urlOf('/records/{id}/stocktake/export', { path: { id }, query }),
  /** Notes a device that was seen: by the code on it, or by its id. */
  scan: (id: string, body: BodyOf<'/records/{id}/scans'>) => post('/records/{id}/scans', { path: { id }, body }),
  supplies: (signal?: Signal) => get('/supplies', { signal }),
  /** Puts pieces into a store, or takes some out where the amount is below zero. */
  bookSupply: (id: string, body: BodyOf<'/supplies/{id}/book'>) => post('/supplies/{id}/book', { path: { id }, body }),
  handOver: (body: BodyOf<'/assets/hand-over'>) => post('/assets/hand-over', { body }),
  receiptAddress: (id: string, query: QueryOf<'/records/{id}/receipt'>) =>
    urlOf('/records/{id}/receipt', { path: { id }, query }),
  untidy: (signal?: Signal) => get('/assets/untidy', { signal }),
  mergeAsset: (id: string, into: string, language: Language) =>
    post('/assets/{id}/merge', { path: { id }, query: { language }, body: { into } }),
  labelsAddress: (query: QueryOf<'/assets/labels'>) => urlOf('/assets/labels', { query }),
  /** Where documents are read from. */
  reportAddress: (id: string, query: QueryOf<'/records/{id}/visits/report'>) =>
    urlOf('/records/{id}/visits/report', { path: { id }, query }),
  paperAddress: (id: string, query: QueryOf<'/records/{id}/paper'>) =>
    urlOf('/records/{id}/paper', { path: { id }, query }),
  runbookAddress: (query: QueryOf<'/runbooks/paper'>) => urlOf('/runbooks/paper', { query }),
  fittingArticles: (text: string, signal?: Signal) => get('/articles/fitting', { query: { text }, signal }),
  contractTerms: (id: string, zone: string, signal?: Signal) =>
    get('/contracts/{id}/terms', { path: { id }, query: { zone }, signal }),
  contractReminders: (zone: string, signal?: Signal) => get('/contracts/reminders', { query: { zone }, signal }),
  renewContract: (id: string, zone: string) => post('/contracts/{id}/renew', { path: { id }, query: { zone } }),
  noteReminder: (id: string, zone: string) => post('/contracts/{id}/noted', { path: { id }, query: { zone } }),
  licencePosition: (id: string, zone: string, signal?: Signal) =>
    get('/licences/{id}/position', { path: { id }, query: { zone }, signal }),
  supplierScore: (id: string, zone: string, signal?: Signal) =>
    get('/suppliers/{id}/score', { path: { id }, query: { zone }, signal }),
  endings: (query: QueryOf<'/endings'>, signal?: Signal) => get('/endings', { query, signal }),
  endingsAddress: (query: QueryOf<'/endings/export'> & QueryOf<'/endings'>) => urlOf('/endings/export', { query }),
  assetValue: (id: string, zone: string, signal?: Signal) =>
    get('/assets/{id}/value', { path: { id }, query: { zone }, signal }),
  assetValues: (query: QueryOf<'/assets/values'>, signal?: Signal) => get('/assets/values', { query, signal }),
  assetValuesAddress: (query: QueryOf<'/assets/values/export'> & QueryOf<'/assets/values'>) =>
    urlOf('/assets/values/export', { query }),
  waitingArticles: (signal?: Signal) => get('/articles/waiting', { signal }),
  readyReplies: (id: string, signal?: Signal) => get('/records/{id}/replies', { path: { id }, signal }),
  clockNotices: (signal?: Signal) => get('/clock-notices', { signal }),
  approvals: (signal?: Signal) => get('/approvals', { signal }),
  vote: (id: string, body: BodyOf<'/records/{id}/vote'>) => post('/records/{id}/vote', { path: { id }, body }),
  reassignApproval: (id: string, body: BodyOf<'/records/{id}/reassign-approval'>) =>
    post('/records/{id}/reassign-approval', { path: { id }, body }),
  forms: (service: string, signal?: Signal) => get('/forms', { query: { service }, signal }),
  checkForm: (key: string, answers: Record<string, string>, signal?: Signal) =>
    post('/forms/{key}/check', { path: { key }, body: { answers }, signal }),
  requestForm: (key: string, body: BodyOf<'/forms/{key}/request'>) =>
    post('/forms/{key}/request', { path: { key }, body }),
  /** Says that a record is open here, and gives who else has it open. Nothing of it is stored. */
  presence: (id: string, says: 'open' | 'writes' | 'left') =>
    post('/records/{id}/presence', { path: { id }, body: { says } }),
  macros: (kinds: readonly string[], signal?: Signal) => get('/macros', { query: { kind: kinds }, signal }),
  changeMany: (body: BodyOf<'/records/changes'>) => post('/records/changes', { body }),
  /** What the last shift left for the teams of whoever works here. */
  handovers: (signal?: Signal) => get('/handovers', { signal }),
  /** What a team, or everybody, has to look at in the next shift. */
  attention: (team: string, signal?: Signal) =>
    get('/handovers/attention', { query: team === '' ? {} : { team }, signal }),
  /** Where this person was mentioned and has not looked since. */
  mentions: (signal?: Signal) => get('/mentions', { signal }),
  /** The tickets that are part of one. */
  ticketParts: (id: string, signal?: Signal) => get('/tickets/{id}/parts', { path: { id }, signal }),
  answerParts: (id: string, body: BodyOf<'/tickets/{id}/parts/answer'>) =>
    post('/tickets/{id}/parts/answer', { path: { id }, body }),
  undoMany: (edits: readonly MadeOn[]) => post('/records/changes/undo', { body: { edits } }),
  releaseNotes: (id: string, language: Language, signal?: Signal) =>
    get('/releases/{id}/notes', { path: { id }, query: { language }, signal }),
  /** planned: as if the change were done then */
  clashes: (id: string, signal?: Signal, planned?: { start: string; end: string }) =>
    get('/changes/{id}/clashes', { path: { id }, ...(planned && { query: planned }), signal }),
  changeSchedule: (query: QueryOf<'/changes/schedule'>, signal?: Signal) => get('/changes/schedule', { query, signal }),
  changeCalendarAddress: () => urlOf('/changes/calendar.ics'),
  periodTimes: (body: BodyOf<'/config/period-times'>) => post('/config/period-times', { body }),
  aftermath: (id: string, signal?: Signal) => get('/changes/{id}/aftermath', { path: { id }, signal }),
  recentChanges: (id: string, signal?: Signal) => get('/tickets/{id}/recent-changes', { path: { id }, signal }),
  dueReviews: (signal?: Signal) => get('/changes/reviews', { signal }),
  changeSuccess: (signal?: Signal) => get('/changes/success', { signal }),
  changeNotice: (id: string, query: QueryOf<'/changes/{id}/notice'>, signal?: Signal) =>
    get('/changes/{id}/notice', { path: { id }, query, signal }),
  sendNotice: (id: string, text: string) => post('/changes/{id}/notice', { path: { id }, body: { text } }),
  agenda: (id: string, signal?: Signal) => get('/meetings/{id}/agenda', { path: { id }, signal }),
  addMinute: (id: string, body: BodyOf<'/meetings/{id}/minutes'>) =>
    post('/meetings/{id}/minutes', { path: { id }, body }),
  attend: (id: string, present: boolean) => post('/meetings/{id}/attendance', { path: { id }, body: { present } }),
  clashing: (signal?: Signal) => get('/changes/clashing', { signal }),
  changeRisk: (id: string, signal?: Signal) => get('/changes/{id}/risk', { path: { id }, signal }),
  answerRisk: (id: string, answers: Record<string, number>) =>
    post('/changes/{id}/risk', { path: { id }, body: { answers } }),
  candidates: (signal?: Signal) => get('/problems/candidates', { signal }),
  knownErrors: (query: QueryOf<'/problems/known-errors'>, signal?: Signal) =>
    get('/problems/known-errors', { query, signal }),
  makeProblem: (incidents: string[]) => post('/problems/behind', { body: { incidents } }),
  workaround: (id: string, signal?: Signal) => get('/problems/{id}/workaround', { path: { id }, signal }),
  sendWorkaround: (id: string, body: BodyOf<'/problems/{id}/workaround'>) =>
    post('/problems/{id}/workaround', { path: { id }, body }),
  removeContent: (id: string, body: BodyOf<'/records/{id}/remove'>) =>
    post('/records/{id}/remove', { path: { id }, body }),
  history: (id: string, signal?: Signal) => get('/records/{id}/history', { path: { id }, signal }),
  allHistory: (query: QueryOf<'/history'>, signal?: Signal) => get('/history', { query, signal }),

  tickets: (query: QueryOf<'/tickets'>, signal?: Signal) => get('/tickets', { query, signal }),
  ticket: (id: string, signal?: Signal) => get('/tickets/{id}', { path: { id }, signal }),
  take: (id: string, expectedAssignee: string | null) =>
    post('/tickets/{id}/take', { path: { id }, body: { expectedAssignee } }),
  places: (signal?: Signal) => get('/places', { signal }),
  moveTicket: (id: string, site: string) => post('/tickets/{id}/move', { path: { id }, body: { site } }),
  reply: (id: string, body: BodyOf<'/tickets/{id}/reply'>) => post('/tickets/{id}/reply', { path: { id }, body }),
  note: (id: string, body: BodyOf<'/tickets/{id}/note'>) => post('/tickets/{id}/note', { path: { id }, body }),
  attachments: (id: string, signal?: Signal) => get('/records/{id}/attachments', { path: { id }, signal }),
  /** Announces a file, or asks how much of it is there. */
  beginUpload: (id: string, item: string, body: BodyOf<'/records/{id}/attachments/{item}/upload', 'put'>) =>
    put('/records/{id}/attachments/{item}/upload', { path: { id, item }, body }),
  /** Hands in the next piece of a file, at most 256 KiB, as base64: the window cannot take other bodies. */
  uploadBytes: (id: string, item: string, offset: number, data: string) =>
    put('/records/{id}/attachments/{item}/bytes', { path: { id, item }, body: { offset, data } }),
  attach: (id: string, item: string, body: BodyOf<'/records/{id}/attachments/{item}/attach'>) =>
    post('/records/{id}/attachments/{item}/attach', { path: { id, item }, body }),
  cancelUpload: (id: string, item: string) => post('/records/{id}/attachments/{item}/cancel', { path: { id, item } }),
  fetchAttachment: (id: string, item: string) => post('/records/{id}/attachments/{item}/fetch', { path: { id, item } }),
  /** Where a file's content is read from. */
  contentAddress: (id: string, item: string) =>
    urlOf('/records/{id}/attachments/{item}/content', { path: { id, item } }),
  filePolicy: (signal?: Signal) => get('/prefs/files', { signal }),
  saveFilePolicy: (body: BodyOf<'/prefs/files', 'put'>) => put('/prefs/files', { body }),
  ticketForm: (kind: TicketKind, signal?: Signal) => get('/tickets/form', { query: { kind }, signal }),

  list: (kind: ListKind, query: QueryOf<(typeof listPaths)[ListKind]>, signal?: Signal) =>
    get(listPaths[kind], { query, signal }),
  service: (id: string, signal?: Signal) => get('/services/{id}', { path: { id }, signal }),
  article: (id: string, signal?: Signal) => get('/articles/{id}', { path: { id }, signal }),
  preview: (text: string, signal?: Signal) => post('/markdown/preview', { body: { text }, signal }),
  search: (query: QueryOf<'/search'>, signal?: Signal) => get('/search', { query, signal }),

  conflicts: (query: QueryOf<'/conflicts'>, signal?: Signal) => get('/conflicts', { query, signal }),
  sync: (signal?: Signal) => get('/sync', { signal }),
  pause: () => post('/sync/pause'),
  resume: () => post('/sync/resume'),
  waiting: (query: QueryOf<'/sync/waiting'>, signal?: Signal) => get('/sync/waiting', { query, signal }),
  devices: (signal?: Signal) => get('/sync/devices', { signal }),
  shutOut: (id: string, body: BodyOf<'/sync/devices/{id}/shut-out'>) =>
    post('/sync/devices/{id}/shut-out', { path: { id }, body }),
  letIn: (id: string) => post('/sync/devices/{id}/let-in', { path: { id } }),
  renameDevice: (id: string, name: string) => put('/sync/devices/{id}/name', { path: { id }, body: { name } }),
  setSites: (id: string, body: BodyOf<'/sync/devices/{id}/sites', 'put'>) =>
    put('/sync/devices/{id}/sites', { path: { id }, body }),
  setAddress: (id: string, address: string) => put('/sync/members/{id}/address', { path: { id }, body: { address } }),
  giveUp: async (edits: readonly string[]) => {
    for (let at = 0; at < edits.length; at += givenUpAtOnce)
      await post('/sync/give-up', { body: { edits: edits.slice(at, at + givenUpAtOnce) } });
  },
  retryParked: (edit: string) => post('/sync/retry', { body: { edit } }),
  renumbered: (signal?: Signal) => get('/sync/renumbered', { signal }),
  care: (signal?: Signal) => get('/sync/care', { signal }),
  backUp: (file: string) => post('/sync/backup', { body: { file } }),
  makeRecoveryKey: () => post('/sync/recovery-key', { query: kept }),
  members: (signal?: Signal) => get('/sync/members', { signal }),
  changeMember: (id: string, what: 'promote' | 'remove') =>
    post(what === 'promote' ? '/sync/members/{id}/promote' : '/sync/members/{id}/remove', { path: { id } }),
  invite: (body: BodyOf<'/sync/invites'>) => post('/sync/invites', { body }),
  withdrawInvite: (id: string) => post('/sync/invites/{id}/withdraw', { path: { id } }),
  invites: (signal?: Signal) => get('/sync/invites', { signal }),

  writeBundle: (body: BodyOf<'/bundles'>) => post('/bundles', { body }),
  bundleJob: (id: string, signal?: Signal) => get('/bundles/jobs/{id}', { path: { id }, signal }),
  cancelBundle: (id: string) => post('/bundles/jobs/{id}/cancel', { path: { id } }),
  /** Where a part that was written can be had; it is saved, never read here. */
  bundlePart: (id: string, number: number) => urlOf('/bundles/jobs/{id}/parts/{number}', { path: { id, number } }),
  announceBundleFile: (body: BodyOf<'/bundles/files'>) => post('/bundles/files', { body }),
  bundleChunk: (id: string, n: number, data: string) =>
    put('/bundles/files/{id}/chunks/{number}', { path: { id, number: n }, body: { data } }),
  readBundle: (files: string[]) => post('/bundles/read', { body: { files } }),
  waitingBundles: (signal?: Signal) => get('/bundles/waiting', { signal }),
  forgetBundle: (id: string) => post('/bundles/waiting/{id}/forget', { path: { id } }),

  config: (signal?: Signal) => get('/config', { signal }),
  configFile: (path: string, commit: string | undefined, signal?: Signal) =>
    get('/config/file', { query: { path, commit }, signal }),
  configShape: (path: string, signal?: Signal) => get('/config/shape', { query: { path }, signal }),
  saveConfigFile: (path: string, body: BodyOf<'/config/file', 'put'>) => put('/config/file', { query: { path }, body }),
  /** Reads a file for a form, or writes the form's value into its text. */
  configForm: (body: BodyOf<'/config/form'>, signal?: Signal) => post('/config/form', { body, signal }),
  holidays: (text: string) => post('/config/holidays', { body: { text } }),
  configEffects: (body: BodyOf<'/config/effects'>, signal?: Signal) => post('/config/effects', { body, signal }),
  rehearse: (body: BodyOf<'/config/rehearsal'>) => post('/config/rehearsal', { body }),
  starterNews: (signal?: Signal) => get('/config/starter', { signal }),
  takeStarterNews: () => post('/config/starter'),
  configLog: (signal?: Signal) => get('/config/log', { query: { limit: 100 }, signal }),
  configDiff: (from: string, until: string, signal?: Signal) =>
    get('/config/diff', { query: { from, to: until }, signal }),
  publish: (message: string) => post('/config/publish', { body: { message } }),
  revert: (commit: string) => post('/config/revert', { body: { commit } }),
  discard: () => post('/config/discard'),
  runbooks: (signal?: Signal) => get('/runbooks', { signal }),

  startImport: (body: BodyOf<'/imports'>) => post('/imports', { body }),
  /** Hands in piece n of the file, at most 256 KiB, as base64: the window cannot take other bodies. */
  importChunk: (id: string, n: number, data: string) =>
    put('/imports/{id}/chunks/{number}', { path: { id, number: n }, body: { data } }),
  planImport: (id: string, mapping?: string, corrections: ImportCorrections = {}) =>
    post('/imports/{id}/dry-run', { path: { id }, body: { mapping, ...corrections } }),
  runImport: (id: string) => post('/imports/{id}/run', { path: { id } }),
  cancelImport: (id: string) => post('/imports/{id}/cancel', { path: { id } }),
  importJob: (id: string, signal?: Signal) => get('/imports/{id}', { path: { id }, signal }),
  /** Where a list is read from as a table. */
  tableAddress: (query: QueryOf<'/records/export'>) => urlOf('/records/export', { query }),
  exportAll: (files: boolean) => postForText('/exports', { query: { files } }),
  doctor: () => post('/doctor'),
};
