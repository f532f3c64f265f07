import type { ListKind } from './api';
import { isTicketKind } from './ticketKinds';

/** Query cache keys. The first element is the group that a change event invalidates; see `refetch.ts`. */
export const keys = {
  setup: ['setup'] as const,
  secrets: ['secrets'] as const,
  me: ['me'] as const,
  prefs: ['prefs'] as const,
  meta: ['meta'] as const,
  kinds: ['meta', 'kinds'] as const,
  tickets: ['tickets'] as const,
  ticketPages: ['tickets', 'page'] as const,
  ticketPage: (query: object, offset: number) => ['tickets', 'page', query, offset] as const,
  ticketCount: (query: object) => ['tickets', 'count', query] as const,
  handovers: ['list', 'handover', 'waiting'] as const,
  handoverTickets: (team: string) => ['tickets', 'attention', team] as const,
  /** Grouped with the searches, because it holds records of any kind. */
  inbox: ['search', 'inbox'] as const,
  importedBefore: ['search', 'imported'] as const,
  /** Grouped with the searches, because they take values from other records too. */
  linkButtons: (id: string) => ['search', 'link-buttons', id] as const,
  unread: (id: string) => ['record', id, 'unread'] as const,
  /** Grouped with the tickets, because an edit to a child ticket does not name its parent. */
  childTickets: (id: string) => ['tickets', 'parts', id] as const,
  places: ['list', 'places'] as const,
  ticketForm: (kind: string) => ['meta', 'ticket-form', kind] as const,
  records: ['record'] as const,
  record: (id: string) => ['record', id] as const,
  ticket: (id: string) => ['record', id, 'ticket'] as const,
  service: (id: string) => ['record', id, 'service'] as const,
  article: (id: string) => ['record', id, 'article'] as const,
  basicRecord: (id: string) => ['record', id, 'plain'] as const,
  detail: (id: string) => ['record', id, 'detail'] as const,
  slaNotifications: ['tickets', 'clock-notices'] as const,
  /** Grouped with the lists of changes, because it depends on other changes' schedules. */
  scheduleConflicts: (id: string) => ['list', 'change', 'clashes', id] as const,
  changeSchedule: (first: string, end: string, by: string) => ['list', 'change', 'schedule', first, end, by] as const,
  conflictingChanges: ['list', 'change', 'clashing'] as const,
  dueReviews: ['list', 'change', 'reviews'] as const,
  changeNotice: (id: string, query: object) => ['record', id, 'notice', query] as const,
  recentChanges: (id: string) => ['record', id, 'recent-changes'] as const,
  /** Grouped with the searches, because these depend on records of several kinds. */
  changeOutcome: (id: string) => ['search', 'aftermath', id] as const,
  agenda: (id: string) => ['search', 'agenda', id] as const,
  availability: (id: string) => ['search', 'availability', id] as const,
  changeSuccess: ['search', 'change-success'] as const,
  changeRisk: (id: string) => ['record', id, 'risk'] as const,
  /** In a group of its own, because the measurement is too costly to repeat after every edit. */
  suggestionAccuracy: ['suggestion-accuracy'] as const,
  problemCandidates: ['tickets', 'candidates'] as const,
  /** Grouped with the tickets, because it depends on their replies. `text` is the workaround. */
  workaround: (id: string, text: string) => ['tickets', 'workaround', id, text] as const,
  knownErrors: (text: string, service: string) => ['list', 'problem', 'known', text, service] as const,
  links: (id: string) => ['record', id, 'links'] as const,
  /** Grouped with the searches, because it depends on any record in the graph. */
  impact: (query: object, id: string) => ['search', 'impact', id, query] as const,
  /** Grouped with the lists of tasks, because an edit to a task does not name its record. */
  tasks: (id: string) => ['list', 'task', 'for', id] as const,
  jobs: ['jobs'] as const,
  /** Data that is aggregated over assets, supplies and stocktakes. */
  stock: ['stock'] as const,
  assetIssues: ['stock', 'untidy'] as const,
  supplies: ['stock', 'supplies'] as const,
  stocktake: (id: string) => ['stock', 'stocktake', id] as const,
  visits: (id: string) => ['jobs', id] as const,
  attachments: (id: string) => ['record', id, 'attachments'] as const,
  filePolicy: ['prefs', 'files'] as const,
  history: (id: string) => ['record', id, 'history'] as const,
  lists: ['list'] as const,
  listOf: (kind: string) => ['list', kind] as const,
  list: (kind: ListKind, query: object) => ['list', kind, query] as const,
  recordList: (kind: string, query: object) => ['list', kind, 'any', query] as const,
  /** A view of many records. It is invalidated with the lists of the first kind. */
  recordsOf: (kinds: readonly string[], what: string, query: object, offset = 0) =>
    [...(kinds.some(isTicketKind) ? keys.tickets : keys.listOf(kinds[0] ?? '')), what, query, offset, kinds] as const,
  search: (q: string, kind: string) => ['search', q, kind] as const,
  searches: ['search'] as const,
  conflicts: (mine: boolean) => ['conflicts', mine] as const,
  allConflicts: ['conflicts'] as const,
  syncAll: ['sync'] as const,
  sync: ['sync', 'status'] as const,
  tentativeEdits: ['sync', 'waiting'] as const,
  delays: ['sync', 'delays'] as const,
  signIn: ['sync', 'sign-in'] as const,
  devices: ['sync', 'devices'] as const,
  members: ['sync', 'members'] as const,
  clusterHealth: ['sync', 'care'] as const,
  nodeHealth: ['sync', 'health'] as const,
  backgroundJobs: ['backgroundJobs'] as const,
  /** In a group of its own, because the sidebar shows it and need not ask again after every edit. */
  vacancies: ['vacancies'] as const,
  renumbered: ['sync', 'renumbered'] as const,
  invites: ['sync', 'invites'] as const,
  incompleteBundles: ['sync', 'bundles'] as const,
  configAll: ['config'] as const,
  config: ['config', 'state'] as const,
  configFile: (path: string, commit: string) => ['config', 'file', path, commit] as const,
  configOutline: (path: string) => ['meta', 'config-shape', path] as const,
  configForm: (path: string, text: string) => ['configForm', path, text] as const,
  configEffects: (commit: string, path: string, text: string) => ['config', 'effects', commit, path, text] as const,
  macros: (kinds: readonly string[]) => ['config', 'macros', ...kinds] as const,
  /** Outside the record's key, so that editing the record does not refetch it. */
  presence: (id: string) => ['presence', id] as const,
  starterUpdates: ['config', 'starter'] as const,
  configLog: ['config', 'log'] as const,
  configDiff: (from: string, to: string) => ['config', 'diff', from, to] as const,
  runbooks: ['config', 'runbooks'] as const,
  pastImports: (job: string, stage: string | undefined) => ['past-imports', job, stage] as const,
  importUndo: (id: string) => ['import-undo', id] as const,
  importJob: (id: string) => ['import', id] as const,
  /** This device's drafts and recently opened records. */
  kept: ['kept'] as const,
  preview: (text: string) => ['preview', text] as const,
};

export type QueryKey = readonly unknown[];
