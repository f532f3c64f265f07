import type { Language } from '@/lib/i18n';
import type { RecordEditRef } from './api.gen';
import type { TicketKind } from './ticketKinds';
import type { ImportCorrections, Kind } from './types';
import { type BodyOf, get, post, postForText, put, type QueryOf, urlOf } from './http';
import { inWindow } from './window';

type Signal = AbortSignal | undefined;

/** The routes of the kinds that have a list operation of their own. */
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

/** The most edits that one request may discard. */
const discardBatchMax = 200;

/** Makes the program keep new secrets until `confirmSecretsSaved`, so that a reload does not lose them. */
const keepSecrets = { keep: true };

/** The API's general operations. Some areas have a file of their own beside this one. */
export const api = {
  setup: (signal?: Signal) => get('/setup', { signal }),
  startSite: (body: BodyOf<'/setup/site'>) => post('/setup/site', { body, query: keepSecrets }),
  joinSite: (body: BodyOf<'/setup/join'>) => post('/setup/join', { body, query: keepSecrets }),
  unlock: (body: BodyOf<'/setup/unlock'>) => post('/setup/unlock', { body }),
  encryptionDefault: (signal?: Signal) => get('/setup/encryption', { signal }),
  encrypt: (body: BodyOf<'/setup/encryption'>) => post('/setup/encryption', { body }),
  secrets: (signal?: Signal) => get('/setup/secrets', { signal }),
  confirmSecretsSaved: () => post('/setup/secrets/written'),
  me: (signal?: Signal) => get('/me', { signal }),
  meta: (signal?: Signal) => get('/meta', { signal }),
  kinds: (signal?: Signal) => get('/kinds', { signal }),
  prefs: (signal?: Signal) => get('/prefs', { signal }),
  savePrefs: (body: BodyOf<'/prefs', 'put'>) => put('/prefs', { body }),
  drafts: (signal?: Signal) => get('/drafts', { signal }),
  /**
   * Saves a draft; a null value deletes it. The native window waits for pending requests before it closes, so it needs
   * no keepalive.
   */
  saveDraft: (body: BodyOf<'/drafts', 'put'>) => put('/drafts', { body, keepalive: !inWindow() }),
  recentlyOpened: (signal?: Signal) => get('/opened', { signal }),
  dismissTeamRemoval: (team: string) => post('/team-removals/dismiss', { body: { team } }),
  markOpened: (id: string) => post('/opened', { body: { id } }),

  record: (id: string, signal?: Signal) => get('/records/{id}', { path: { id }, signal }),
  records: (query: QueryOf<'/records'>, signal?: Signal) => get('/records', { query, signal }),
  board: (query: QueryOf<'/board'>, signal?: Signal) => get('/board', { query, signal }),
  calendar: (query: QueryOf<'/calendar'>, signal?: Signal) => get('/calendar', { query, signal }),
  /** The record's links, labelled from its side. */
  links: (id: string, signal?: Signal) => get('/records/{id}/links', { path: { id }, signal }),
  link: (id: string, body: BodyOf<'/records/{id}/links'>) => post('/records/{id}/links', { path: { id }, body }),
  unlink: (id: string, body: BodyOf<'/records/{id}/links/remove'>) =>
    post('/records/{id}/links/remove', { path: { id }, body }),
  /** The records that depend on this one, or those that it depends on. */
  impact: (id: string, query: QueryOf<'/records/{id}/impact'>, signal?: Signal) =>
    get('/records/{id}/impact', { path: { id }, query, signal }),
  /** The record's tasks, in order. */
  tasks: (id: string, signal?: Signal) => get('/records/{id}/tasks', { path: { id }, signal }),
  /** Moves a task before another task of the same record, or to the end. */
  moveTask: (id: string, before?: string) =>
    post('/tasks/{id}/move', { path: { id }, body: before === undefined ? {} : { before } }),
  create: (kind: Kind, body: BodyOf<'/records/{id}'>) => post('/records/{id}', { path: { id: kind }, body }),
  edit: (id: string, body: BodyOf<'/records/{id}/changes'>) => post('/records/{id}/changes', { path: { id }, body }),
  /** Lists the user's open tickets and tasks in the order of today's route. */
  jobs: (zone: string, signal?: Signal) => get('/jobs', { query: { zone }, signal }),
  visits: (id: string, signal?: Signal) => get('/records/{id}/visits', { path: { id }, signal }),
  stocktake: (id: string, signal?: Signal) => get('/records/{id}/stocktake', { path: { id }, signal }),
  stocktakes: (signal?: Signal) => get('/stocktakes', { signal }),
  stocktakeExportUrl: (id: string, query: QueryOf<'/records/{id}/stocktake/export'>) =>
    urlOf('/records/{id}/stocktake/export', { path: { id }, query }),
  /** Records that an asset was found in a stocktake, by its label's code or by its id. */
  scan: (id: string, body: BodyOf<'/records/{id}/scans'>) => post('/records/{id}/scans', { path: { id }, body }),
  supplies: (signal?: Signal) => get('/supplies', { signal }),
  /** Adds to a supply's stock; a negative amount takes from it. */
  bookSupply: (id: string, body: BodyOf<'/supplies/{id}/book'>) => post('/supplies/{id}/book', { path: { id }, body }),
  handOver: (body: BodyOf<'/assets/hand-over'>) => post('/assets/hand-over', { body }),
  receiptUrl: (id: string, query: QueryOf<'/records/{id}/receipt'>) =>
    urlOf('/records/{id}/receipt', { path: { id }, query }),
  assetIssues: (signal?: Signal) => get('/assets/untidy', { signal }),
  labelsUrl: (query: QueryOf<'/assets/labels'>) => urlOf('/assets/labels', { query }),
  visitReportUrl: (id: string, query: QueryOf<'/records/{id}/visits/report'>) =>
    urlOf('/records/{id}/visits/report', { path: { id }, query }),
  pdfUrl: (id: string, query: QueryOf<'/records/{id}/paper'>) => urlOf('/records/{id}/paper', { path: { id }, query }),
  runbookPdfUrl: (query: QueryOf<'/runbooks/paper'>) => urlOf('/runbooks/paper', { query }),
  suggestedArticles: (text: string, signal?: Signal) => get('/articles/fitting', { query: { text }, signal }),
  contractTerms: (id: string, zone: string, signal?: Signal) =>
    get('/contracts/{id}/terms', { path: { id }, query: { zone }, signal }),
  contractReminders: (zone: string, signal?: Signal) => get('/contracts/reminders', { query: { zone }, signal }),
  renewContract: (id: string, zone: string) => post('/contracts/{id}/renew', { path: { id }, query: { zone } }),
  /** Hides a contract's reminder until its next stage. */
  acknowledgeReminder: (id: string, zone: string) => post('/contracts/{id}/noted', { path: { id }, query: { zone } }),
  licencePosition: (id: string, zone: string, signal?: Signal) =>
    get('/licences/{id}/position', { path: { id }, query: { zone }, signal }),
  supplierScore: (id: string, zone: string, signal?: Signal) =>
    get('/suppliers/{id}/score', { path: { id }, query: { zone }, signal }),
  expirations: (query: QueryOf<'/endings'>, signal?: Signal) => get('/endings', { query, signal }),
  expirationsExportUrl: (query: QueryOf<'/endings/export'>) => urlOf('/endings/export', { query }),
  assetValue: (id: string, zone: string, signal?: Signal) =>
    get('/assets/{id}/value', { path: { id }, query: { zone }, signal }),
  assetValues: (query: QueryOf<'/assets/values'>, signal?: Signal) => get('/assets/values', { query, signal }),
  assetValuesExportUrl: (query: QueryOf<'/assets/values/export'>) => urlOf('/assets/values/export', { query }),
  articlesToReview: (signal?: Signal) => get('/articles/waiting', { signal }),
  cannedResponses: (id: string, signal?: Signal) => get('/records/{id}/replies', { path: { id }, signal }),
  slaNotifications: (signal?: Signal) => get('/clock-notices', { signal }),
  vote: (id: string, body: BodyOf<'/records/{id}/vote'>) => post('/records/{id}/vote', { path: { id }, body }),
  reassignApproval: (id: string, body: BodyOf<'/records/{id}/reassign-approval'>) =>
    post('/records/{id}/reassign-approval', { path: { id }, body }),
  forms: (service: string, signal?: Signal) => get('/forms', { query: { service }, signal }),
  checkForm: (key: string, answers: Record<string, string>, signal?: Signal, service?: string) =>
    post('/forms/{key}/check', { path: { key }, query: { service }, body: { answers }, signal }),
  requestForm: (key: string, body: BodyOf<'/forms/{key}/request'>) =>
    post('/forms/{key}/request', { path: { key }, body }),
  /** Announces that the record is open here, and returns who else has it open. Nothing is stored. */
  presence: (id: string, says: 'open' | 'writes' | 'left') =>
    post('/records/{id}/presence', { path: { id }, body: { says } }),
  macros: (kinds: readonly string[], signal?: Signal) => get('/macros', { query: { kind: kinds }, signal }),
  bulkEdit: (body: BodyOf<'/records/changes'>) => post('/records/changes', { body }),
  /** The handover notes for the current user's teams. */
  handovers: (signal?: Signal) => get('/handovers', { signal }),
  /** The tickets that need attention in the next shift; an empty team means all teams. */
  handoverTickets: (team: string, signal?: Signal) =>
    get('/handovers/attention', { query: team === '' ? {} : { team }, signal }),
  childTickets: (id: string, signal?: Signal) => get('/tickets/{id}/parts', { path: { id }, signal }),
  replyToChildTickets: (id: string, body: BodyOf<'/tickets/{id}/parts/answer'>) =>
    post('/tickets/{id}/parts/answer', { path: { id }, body }),
  undoBulkEdit: (edits: readonly RecordEditRef[]) => post('/records/changes/undo', { body: { edits } }),
  releaseNotes: (id: string, language: Language, signal?: Signal) =>
    get('/releases/{id}/notes', { path: { id }, query: { language }, signal }),
  /** `planned` checks another time span instead of the change's own. */
  scheduleConflicts: (id: string, signal?: Signal, planned?: { start: string; end: string }) =>
    get('/changes/{id}/clashes', { path: { id }, ...(planned && { query: planned }), signal }),
  changeSchedule: (query: QueryOf<'/changes/schedule'>, signal?: Signal) => get('/changes/schedule', { query, signal }),
  changeCalendarUrl: () => urlOf('/changes/calendar.ics'),
  /** Parses an iCalendar file into the time ranges of a period. */
  periodTimes: (body: BodyOf<'/config/period-times'>) => post('/config/period-times', { body }),
  /** Lists the incidents that a change may have caused. */
  changeOutcome: (id: string, signal?: Signal) => get('/changes/{id}/aftermath', { path: { id }, signal }),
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
  conflictingChanges: (signal?: Signal) => get('/changes/clashing', { signal }),
  changeRisk: (id: string, signal?: Signal) => get('/changes/{id}/risk', { path: { id }, signal }),
  answerRisk: (id: string, answers: Record<string, number>) =>
    post('/changes/{id}/risk', { path: { id }, body: { answers } }),
  problemCandidates: (signal?: Signal) => get('/problems/candidates', { signal }),
  knownErrors: (query: QueryOf<'/problems/known-errors'>, signal?: Signal) =>
    get('/problems/known-errors', { query, signal }),
  createProblem: (incidents: string[]) => post('/problems/behind', { body: { incidents } }),
  /** Previews a problem's workaround and its recipients. */
  workaround: (id: string, signal?: Signal) => get('/problems/{id}/workaround', { path: { id }, signal }),
  sendWorkaround: (id: string, body: BodyOf<'/problems/{id}/workaround'>) =>
    post('/problems/{id}/workaround', { path: { id }, body }),
  eraseContent: (id: string, body: BodyOf<'/records/{id}/remove'>) =>
    post('/records/{id}/remove', { path: { id }, body }),
  history: (id: string, signal?: Signal) => get('/records/{id}/history', { path: { id }, signal }),

  tickets: (query: QueryOf<'/tickets'>, signal?: Signal) => get('/tickets', { query, signal }),
  ticket: (id: string, signal?: Signal) => get('/tickets/{id}', { path: { id }, signal }),
  startWork: (id: string) => post('/tickets/{id}/start', { path: { id } }),
  assignToMe: (id: string, expectedAssignee: string | null) =>
    post('/tickets/{id}/take', { path: { id }, body: { expectedAssignee } }),
  /** Lists the sites to which this device may move tickets. */
  places: (signal?: Signal) => get('/places', { signal }),
  moveTicket: (id: string, site: string) => post('/tickets/{id}/move', { path: { id }, body: { site } }),
  reply: (id: string, body: BodyOf<'/tickets/{id}/reply'>) => post('/tickets/{id}/reply', { path: { id }, body }),
  note: (id: string, body: BodyOf<'/tickets/{id}/note'>) => post('/tickets/{id}/note', { path: { id }, body }),
  attachments: (id: string, signal?: Signal) => get('/records/{id}/attachments', { path: { id }, signal }),
  /** Starts an upload, or reports how many of its bytes have arrived. */
  beginUpload: (id: string, item: string, body: BodyOf<'/records/{id}/attachments/{item}/upload', 'put'>) =>
    put('/records/{id}/attachments/{item}/upload', { path: { id, item }, body }),
  /** Uploads the next chunk, at most 256 KiB. It is base64 because the native window cannot send binary bodies. */
  uploadBytes: (id: string, item: string, offset: number, data: string) =>
    put('/records/{id}/attachments/{item}/bytes', { path: { id, item }, body: { offset, data } }),
  attach: (id: string, item: string, body: BodyOf<'/records/{id}/attachments/{item}/attach'>) =>
    post('/records/{id}/attachments/{item}/attach', { path: { id, item }, body }),
  cancelUpload: (id: string, item: string) => post('/records/{id}/attachments/{item}/cancel', { path: { id, item } }),
  fetchAttachment: (id: string, item: string) => post('/records/{id}/attachments/{item}/fetch', { path: { id, item } }),
  attachmentUrl: (id: string, item: string) =>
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
  /** Pauses sync until `resume` is called. */
  pause: () => post('/sync/pause'),
  resume: () => post('/sync/resume'),
  tentativeEdits: (query: QueryOf<'/sync/waiting'>, signal?: Signal) => get('/sync/waiting', { query, signal }),
  devices: (signal?: Signal) => get('/sync/devices', { signal }),
  deviceCredentials: (id: string, signal?: Signal) => get('/sync/devices/{id}/credentials', { path: { id }, signal }),
  revokeDevice: (id: string, body: BodyOf<'/sync/devices/{id}/shut-out'>) =>
    post('/sync/devices/{id}/shut-out', { path: { id }, body }),
  reinstateDevice: (id: string) => post('/sync/devices/{id}/let-in', { path: { id } }),
  setMayAdmit: (id: string, allowed: boolean) =>
    post('/sync/devices/{id}/may-admit', { path: { id }, body: { allowed } }),
  renameDevice: (id: string, name: string) => put('/sync/devices/{id}/name', { path: { id }, body: { name } }),
  setSites: (id: string, body: BodyOf<'/sync/devices/{id}/sites', 'put'>) =>
    put('/sync/devices/{id}/sites', { path: { id }, body }),
  setAddress: (id: string, address: string) => put('/sync/members/{id}/address', { path: { id }, body: { address } }),
  /** Discards tentative edits in batches. If a batch fails, the earlier ones stay discarded. */
  discardEdits: async (edits: readonly string[]) => {
    for (let at = 0; at < edits.length; at += discardBatchMax)
      await post('/sync/give-up', { body: { edits: edits.slice(at, at + discardBatchMax) } });
  },
  renumbered: (signal?: Signal) => get('/sync/renumbered', { signal }),
  clusterHealth: (signal?: Signal) => get('/sync/care', { signal }),
  backUp: (file: string) => post('/sync/backup', { body: { file } }),
  createRecoveryKey: () => post('/sync/recovery-key', { query: keepSecrets }),
  members: (signal?: Signal) => get('/sync/members', { signal }),
  changeMember: (id: string, what: 'promote' | 'remove') =>
    post(what === 'promote' ? '/sync/members/{id}/promote' : '/sync/members/{id}/remove', { path: { id } }),
  invite: (body: BodyOf<'/sync/invites'>) => post('/sync/invites', { body }),
  withdrawInvite: (id: string) => post('/sync/invites/{id}/withdraw', { path: { id } }),
  invites: (signal?: Signal) => get('/sync/invites', { signal }),

  writeBundle: (body: BodyOf<'/bundles'>) => post('/bundles', { body }),
  bundleJob: (id: string, signal?: Signal) => get('/bundles/jobs/{id}', { path: { id }, signal }),
  cancelBundle: (id: string) => post('/bundles/jobs/{id}/cancel', { path: { id } }),
  bundlePartUrl: (id: string, number: number) => urlOf('/bundles/jobs/{id}/parts/{number}', { path: { id, number } }),
  announceBundleFile: (body: BodyOf<'/bundles/files'>) => post('/bundles/files', { body }),
  bundleChunk: (id: string, n: number, data: string) =>
    put('/bundles/files/{id}/chunks/{number}', { path: { id, number: n }, body: { data } }),
  readBundle: (files: string[]) => post('/bundles/read', { body: { files } }),
  incompleteBundles: (signal?: Signal) => get('/bundles/waiting', { signal }),
  discardBundle: (id: string) => post('/bundles/waiting/{id}/forget', { path: { id } }),

  config: (signal?: Signal) => get('/config', { signal }),
  configFile: (path: string, commit: string | undefined, signal?: Signal) =>
    get('/config/file', { query: { path, commit }, signal }),
  /** Returns the schema of a configuration file. */
  configOutline: (path: string, signal?: Signal) => get('/config/shape', { query: { path }, signal }),
  saveConfigFile: (path: string, body: BodyOf<'/config/file', 'put'>) => put('/config/file', { query: { path }, body }),
  /** Parses a configuration file for a form, or writes the form's value back into its text. Nothing is saved. */
  configForm: (body: BodyOf<'/config/form'>, signal?: Signal) => post('/config/form', { body, signal }),
  /** Parses an iCalendar file into holidays. */
  holidays: (text: string) => post('/config/holidays', { body: { text } }),
  /** Previews how the configuration draft would affect open tickets. */
  configEffects: (body: BodyOf<'/config/effects'>, signal?: Signal) => post('/config/effects', { body, signal }),
  dryRunAutomation: (body: BodyOf<'/config/rehearsal'>) => post('/config/rehearsal', { body }),
  configRemovals: (signal?: Signal) => get('/config/removals', { signal }),
  starterUpdates: (signal?: Signal) => get('/config/starter', { signal }),
  applyStarterUpdates: (file: string[]) => post('/config/starter', { query: { file } }),
  configLog: (signal?: Signal) => get('/config/log', { query: { limit: 100 }, signal }),
  configDiff: (from: string, until: string, signal?: Signal) =>
    get('/config/diff', { query: { from, to: until }, signal }),
  /** Publishes the configuration draft. */
  publish: (body: BodyOf<'/config/publish'>) => post('/config/publish', { body }),
  /** Reverts a published configuration version in the draft. */
  revert: (commit: string) => post('/config/revert', { body: { commit } }),
  /** Discards the configuration draft. */
  discard: () => post('/config/discard'),
  runbooks: (signal?: Signal) => get('/runbooks', { signal }),

  startImport: (body: BodyOf<'/imports'>) => post('/imports', { body }),
  /** Uploads chunk n, at most 256 KiB. It is base64 because the native window cannot send binary bodies. */
  importChunk: (id: string, n: number, data: string) =>
    put('/imports/{id}/chunks/{number}', { path: { id, number: n }, body: { data } }),
  planImport: (id: string, mapping?: string, corrections: ImportCorrections = {}) =>
    post('/imports/{id}/dry-run', { path: { id }, body: { mapping, ...corrections } }),
  runImport: (id: string) => post('/imports/{id}/run', { path: { id } }),
  cancelImport: (id: string) => post('/imports/{id}/cancel', { path: { id } }),
  importJob: (id: string, signal?: Signal) => get('/imports/{id}', { path: { id }, signal }),
  rejectedRowsUrl: (id: string) => urlOf('/imports/{id}/rejected-rows', { path: { id } }),
  exportUrl: (query: QueryOf<'/records/export'>) => urlOf('/records/export', { query }),
  exportAll: (files: boolean) => postForText('/exports', { query: { files } }),
  /** Verifies the data on this device. */
  doctor: () => post('/doctor'),
};
