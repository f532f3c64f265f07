import type { ListKind } from './api';
import type { Query } from './http';
import { isTicketKind } from './ticketKinds';

/** Names of what is cached. The first part is the area, by which a change event finds what to fetch again. */
export const keys = {
  setup: ['setup'] as const,
  secrets: ['secrets'] as const,
  me: ['me'] as const,
  prefs: ['prefs'] as const,
  meta: ['meta'] as const,
  kinds: ['meta', 'kinds'] as const,
  tickets: ['tickets'] as const,
  ticketPage: (query: Query, offset: number) => ['tickets', 'page', query, offset] as const,
  ticketCount: (query: Query) => ['tickets', 'count', query] as const,
  handovers: ['list', 'handover', 'waiting'] as const,
  attention: (team: string) => ['tickets', 'attention', team] as const,
  mentions: ['sync', 'mentions'] as const,
  /** with the tickets, because a part that changes does not name what it is part of */
  ticketParts: (id: string) => ['tickets', 'parts', id] as const,
  places: ['list', 'places'] as const,
  ticketForm: (kind: string) => ['meta', 'ticket-form', kind] as const,
  records: ['record'] as const,
  record: (id: string) => ['record', id] as const,
  ticket: (id: string) => ['record', id, 'ticket'] as const,
  service: (id: string) => ['record', id, 'service'] as const,
  article: (id: string) => ['record', id, 'article'] as const,
  plain: (id: string) => ['record', id, 'plain'] as const,
  detail: (id: string) => ['record', id, 'detail'] as const,
  clockNotices: ['tickets', 'clock-notices'] as const,
  /** with the searches, because records of any kind are approved */
  approvals: ['search', 'approvals'] as const,
  /** with the lists of changes, because what others plan tells */
  clashes: (id: string) => ['list', 'change', 'clashes', id] as const,
  changeSchedule: (first: string, end: string, by: string) => ['list', 'change', 'schedule', first, end, by] as const,
  clashing: ['list', 'change', 'clashing'] as const,
  dueReviews: ['list', 'change', 'reviews'] as const,
  changeNotice: (id: string, query: Query) => ['record', id, 'notice', query] as const,
  recentChanges: (id: string) => ['record', id, 'recent-changes'] as const,
  /** with the searches, because these change with records of several kinds */
  aftermath: (id: string) => ['search', 'aftermath', id] as const,
  agenda: (id: string) => ['search', 'agenda', id] as const,
  changeSuccess: ['search', 'change-success'] as const,
  changeRisk: (id: string) => ['record', id, 'risk'] as const,
  candidates: ['tickets', 'candidates'] as const,
  /** with the tickets, because it changes with what is said on them; text is the workaround */
  workaround: (id: string, text: string) => ['tickets', 'workaround', id, text] as const,
  knownErrors: (text: string, service: string) => ['list', 'problem', 'known', text, service] as const,
  links: (id: string) => ['record', id, 'links'] as const,
  /** with the searches, because it changes with any record that may be on it */
  impact: (query: Query, id: string) => ['search', 'impact', id, query] as const,
  /** with the lists of tasks, because a task that changes does not name its record */
  tasks: (id: string) => ['list', 'task', 'for', id] as const,
  jobs: ['jobs'] as const,
  /** what many assets, supplies and stock-takes come to together */
  stock: ['stock'] as const,
  untidy: ['stock', 'untidy'] as const,
  supplies: ['stock', 'supplies'] as const,
  stocktake: (id: string) => ['stock', 'stocktake', id] as const,
  visits: (id: string) => ['jobs', id] as const,
  attachments: (id: string) => ['record', id, 'attachments'] as const,
  filePolicy: ['prefs', 'files'] as const,
  history: (id: string) => ['record', id, 'history'] as const,
  lists: ['list'] as const,
  listOf: (kind: string) => ['list', kind] as const,
  list: (kind: ListKind, query: Query) => ['list', kind, query] as const,
  anyList: (kind: string, query: Query) => ['list', kind, 'any', query] as const,
  /** what shows many records of some kinds; it is fetched again with the lists of the first */
  recordsOf: (kinds: readonly string[], what: string, query: Query, offset = 0) =>
    [...(kinds.some(isTicketKind) ? keys.tickets : keys.listOf(kinds[0] ?? '')), what, query, offset] as const,
  search: (q: string, kind: string) => ['search', q, kind] as const,
  searches: ['search'] as const,
  conflicts: (mine: boolean) => ['conflicts', mine] as const,
  allConflicts: ['conflicts'] as const,
  syncAll: ['sync'] as const,
  sync: ['sync', 'status'] as const,
  waiting: ['sync', 'waiting'] as const,
  devices: ['sync', 'devices'] as const,
  members: ['sync', 'members'] as const,
  care: ['sync', 'care'] as const,
  renumbered: ['sync', 'renumbered'] as const,
  invites: ['sync', 'invites'] as const,
  waitingBundles: ['sync', 'bundles'] as const,
  configAll: ['config'] as const,
  config: ['config', 'state'] as const,
  configFile: (path: string, commit: string) => ['config', 'file', path, commit] as const,
  configShape: (path: string) => ['meta', 'config-shape', path] as const,
  configForm: (path: string, text: string) => ['configForm', path, text] as const,
  configEffects: (commit: string, path: string, text: string) => ['config', 'effects', commit, path, text] as const,
  macros: (kinds: readonly string[]) => ['config', 'macros', ...kinds] as const,
  /** outside of what a change of the record fetches again */
  presence: (id: string) => ['presence', id] as const,
  starterNews: ['config', 'starter'] as const,
  configLog: ['config', 'log'] as const,
  configDiff: (from: string, to: string) => ['config', 'diff', from, to] as const,
  runbooks: ['config', 'runbooks'] as const,
  importJob: (id: string) => ['import', id] as const,
  recent: ['recent'] as const,
  kept: ['kept'] as const,
  preview: (text: string) => ['preview', text] as const,
};

export type Key = readonly unknown[];
