import { keepPreviousData, queryOptions } from '@tanstack/react-query';
import { api, type ListKind, type listPaths } from './api';
import type { TicketKind } from './ticketKinds';
import type { Kind, RecordFilter, RecordPage } from './types';
import type { QueryOf } from './http';
import { keys } from './keys';
import { adoptZone, siteZone } from '@/lib/zone';

/** How often attachments are polled while a download is pending. */
const attachmentPollMs = 1000;

/** How many tentative edits are loaded at first. */
const tentativeEditsLimit = 100;

/** The most rows that the API returns in one page. */
const pageRowsMax = 200;

/** Returns the default parameters of list requests: ignore a saved view's obsolete filters, and interpret days in the site's time zone. */
const listDefaults = () => ({ loose: true, zone: siteZone() });

/** React Query options for everything that screens read. */
export const queries = {
  setup: () =>
    queryOptions({
      queryKey: keys.setup,
      queryFn: async ({ signal }) => {
        const setup = await api.setup(signal);
        adoptZone(setup.zone);
        return setup;
      },
    }),
  /** Dropped from the cache as soon as they are no longer shown. */
  secrets: () => queryOptions({ queryKey: keys.secrets, queryFn: ({ signal }) => api.secrets(signal), gcTime: 0 }),
  me: () => queryOptions({ queryKey: keys.me, queryFn: ({ signal }) => api.me(signal) }),
  meta: () => queryOptions({ queryKey: keys.meta, queryFn: ({ signal }) => api.meta(signal) }),
  kinds: () =>
    queryOptions({
      queryKey: keys.kinds,
      queryFn: ({ signal }) => api.kinds(signal),
      select: (response) => response.kinds,
    }),
  prefs: () => queryOptions({ queryKey: keys.prefs, queryFn: ({ signal }) => api.prefs(signal) }),
  ticketPage: (query: QueryOf<'/tickets'>, offset: number, limit = 200) =>
    queryOptions({
      queryKey: keys.ticketPage({ ...query, limit }, offset),
      queryFn: ({ signal }) => api.tickets({ ...query, limit, offset }, signal),
    }),
  /** One page of the records of kinds that share a list. */
  recordPage: (kinds: readonly string[], query: RecordFilter, offset: number, limit = 200) =>
    queryOptions({
      queryKey: keys.recordsOf(kinds, 'page', { ...query, limit }, offset),
      queryFn: async ({ signal }): Promise<RecordPage> => {
        const { records, counts, ...page } = await api.records(
          { ...listDefaults(), ...query, kind: kinds, limit, offset },
          signal,
        );
        return { ...page, rows: records, facets: counts };
      },
    }),
  /** All the records that match, fetched page by page. It is meant for kinds with few records, such as teams and saved views. */
  allRecords: (kinds: readonly string[], query: RecordFilter) =>
    queryOptions({
      queryKey: keys.recordsOf(kinds, 'all', query),
      queryFn: async ({ signal }) => {
        const rows: RecordPage['rows'][number][] = [];
        for (;;) {
          const { records, total } = await api.records(
            { ...listDefaults(), ...query, kind: kinds, limit: pageRowsMax, offset: rows.length },
            signal,
          );
          rows.push(...records);
          if (records.length < pageRowsMax || rows.length >= total) return rows;
        }
      },
    }),
  board: (kinds: readonly string[], query: Omit<QueryOf<'/board'>, 'kind'>) =>
    queryOptions({
      queryKey: keys.recordsOf(kinds, 'board', query),
      queryFn: ({ signal }) => api.board({ ...listDefaults(), ...query, kind: kinds }, signal),
      placeholderData: keepPreviousData,
    }),
  calendar: (kinds: readonly string[], query: Omit<QueryOf<'/calendar'>, 'kind'>) =>
    queryOptions({
      queryKey: keys.recordsOf(kinds, 'calendar', query),
      queryFn: ({ signal }) => api.calendar({ ...listDefaults(), ...query, kind: kinds }, signal),
      placeholderData: keepPreviousData,
    }),
  ticketCount: (query: QueryOf<'/tickets'>) =>
    queryOptions({
      queryKey: keys.ticketCount(query),
      queryFn: ({ signal }) => api.tickets({ ...query, limit: 1 }, signal),
      select: (page) => page.total,
    }),
  ticket: (id: string) => queryOptions({ queryKey: keys.ticket(id), queryFn: ({ signal }) => api.ticket(id, signal) }),
  places: () => queryOptions({ queryKey: keys.places, queryFn: ({ signal }) => api.places(signal) }),
  ticketForm: (kind: TicketKind) =>
    queryOptions({ queryKey: keys.ticketForm(kind), queryFn: ({ signal }) => api.ticketForm(kind, signal) }),
  service: (id: string) =>
    queryOptions({ queryKey: keys.service(id), queryFn: ({ signal }) => api.service(id, signal) }),
  article: (id: string) =>
    queryOptions({ queryKey: keys.article(id), queryFn: ({ signal }) => api.article(id, signal) }),
  scheduleConflicts: (id: string) =>
    queryOptions({ queryKey: keys.scheduleConflicts(id), queryFn: ({ signal }) => api.scheduleConflicts(id, signal) }),
  changeOutcome: (id: string) =>
    queryOptions({ queryKey: keys.changeOutcome(id), queryFn: ({ signal }) => api.changeOutcome(id, signal) }),
  agenda: (id: string) => queryOptions({ queryKey: keys.agenda(id), queryFn: ({ signal }) => api.agenda(id, signal) }),
  recentChanges: (id: string) =>
    queryOptions({ queryKey: keys.recentChanges(id), queryFn: ({ signal }) => api.recentChanges(id, signal) }),
  dueReviews: () => queryOptions({ queryKey: keys.dueReviews, queryFn: ({ signal }) => api.dueReviews(signal) }),
  changeSuccess: () =>
    queryOptions({ queryKey: keys.changeSuccess, queryFn: ({ signal }) => api.changeSuccess(signal) }),
  changeNotice: (id: string, query: QueryOf<'/changes/{id}/notice'>) =>
    queryOptions({
      queryKey: keys.changeNotice(id, query),
      queryFn: ({ signal }) => api.changeNotice(id, query, signal),
    }),
  conflictingChanges: () =>
    queryOptions({
      queryKey: keys.conflictingChanges,
      queryFn: ({ signal }) => api.conflictingChanges(signal),
      select: (response) => response.changes,
    }),
  changeRisk: (id: string) =>
    queryOptions({ queryKey: keys.changeRisk(id), queryFn: ({ signal }) => api.changeRisk(id, signal) }),
  problemCandidates: () =>
    queryOptions({
      queryKey: keys.problemCandidates,
      queryFn: ({ signal }) => api.problemCandidates(signal),
      select: (response) => response.candidates,
    }),
  workaround: (id: string, text: string) =>
    queryOptions({ queryKey: keys.workaround(id, text), queryFn: ({ signal }) => api.workaround(id, signal) }),
  knownErrors: (text: string, service: string) =>
    queryOptions({
      queryKey: keys.knownErrors(text, service),
      queryFn: ({ signal }) => api.knownErrors({ text, service }, signal),
      select: (response) => response.errors,
      placeholderData: keepPreviousData,
    }),
  basicRecord: (id: string) =>
    queryOptions({ queryKey: keys.basicRecord(id), queryFn: ({ signal }) => api.record(id, signal) }),
  suggestedArticles: (text: string) =>
    queryOptions({
      queryKey: [...keys.listOf('article'), 'fitting', text],
      queryFn: ({ signal }) => api.suggestedArticles(text, signal),
    }),
  articlesToReview: () =>
    queryOptions({
      queryKey: [...keys.listOf('article'), 'waiting'],
      queryFn: ({ signal }) => api.articlesToReview(signal),
      select: (response) => response.articles,
    }),
  contractTerms: (id: string) =>
    queryOptions({
      queryKey: [...keys.record(id), 'terms'],
      queryFn: ({ signal }) => api.contractTerms(id, siteZone(), signal),
    }),
  contractReminders: () =>
    queryOptions({
      queryKey: [...keys.listOf('contract'), 'reminders'],
      queryFn: ({ signal }) => api.contractReminders(siteZone(), signal),
      select: (response) => response.reminders,
    }),
  /** Grouped with the lists of assets, because an edit to an installation does not name its licences. */
  licencePosition: (id: string) =>
    queryOptions({
      queryKey: [...keys.listOf('asset'), 'licence', id],
      queryFn: ({ signal }) => api.licencePosition(id, siteZone(), signal),
    }),
  supplierScore: (id: string) =>
    queryOptions({
      queryKey: [...keys.record(id), 'score'],
      queryFn: ({ signal }) => api.supplierScore(id, siteZone(), signal),
    }),
  expirations: (days: number) =>
    queryOptions({
      queryKey: [...keys.listOf('contract'), 'endings', days],
      queryFn: ({ signal }) => api.expirations({ days, zone: siteZone() }, signal),
      placeholderData: keepPreviousData,
    }),
  assetValue: (id: string) =>
    queryOptions({
      queryKey: [...keys.record(id), 'value'],
      queryFn: ({ signal }) => api.assetValue(id, siteZone(), signal),
    }),
  assetValues: (year: number) =>
    queryOptions({
      queryKey: [...keys.listOf('asset'), 'values', year],
      queryFn: ({ signal }) => api.assetValues({ year, zone: siteZone() }, signal),
      placeholderData: keepPreviousData,
    }),
  cannedResponses: (id: string) =>
    queryOptions({
      queryKey: [...keys.record(id), 'replies'],
      queryFn: ({ signal }) => api.cannedResponses(id, signal),
      staleTime: 0, // They are records of their own, which this key does not follow.
    }),
  /** Macros change only with the configuration. */
  macros: (kinds: readonly string[]) =>
    queryOptions({
      queryKey: keys.macros(kinds),
      queryFn: ({ signal }) => api.macros(kinds, signal),
      select: (response) => response.macros,
    }),
  slaNotifications: () =>
    queryOptions({
      queryKey: keys.slaNotifications,
      queryFn: ({ signal }) => api.slaNotifications(signal),
      select: (response) => response.notices,
    }),
  forms: (service: string) =>
    queryOptions({
      queryKey: [...keys.record(service), 'forms'],
      queryFn: ({ signal }) => api.forms(service, signal),
      select: (response) => response.forms,
    }),
  formCheck: (key: string, answers: Record<string, string>, service?: string) =>
    queryOptions({
      queryKey: ['meta', 'form', key, answers, service],
      queryFn: ({ signal }) => api.checkForm(key, answers, signal, service),
      placeholderData: keepPreviousData,
    }),
  detail: (id: string) => queryOptions({ queryKey: keys.detail(id), queryFn: ({ signal }) => api.record(id, signal) }),
  links: (id: string) => queryOptions({ queryKey: keys.links(id), queryFn: ({ signal }) => api.links(id, signal) }),
  impact: (id: string, query: QueryOf<'/records/{id}/impact'>) =>
    queryOptions({
      queryKey: keys.impact(query, id),
      queryFn: ({ signal }) => api.impact(id, query, signal),
      placeholderData: keepPreviousData,
    }),
  handovers: () => queryOptions({ queryKey: keys.handovers, queryFn: ({ signal }) => api.handovers(signal) }),
  handoverTickets: (team: string) =>
    queryOptions({ queryKey: keys.handoverTickets(team), queryFn: ({ signal }) => api.handoverTickets(team, signal) }),
  childTickets: (id: string) =>
    queryOptions({ queryKey: keys.childTickets(id), queryFn: ({ signal }) => api.childTickets(id, signal) }),
  tasks: (id: string, merged: readonly string[] = []) =>
    queryOptions({ queryKey: [...keys.tasks(id), ...merged], queryFn: ({ signal }) => api.tasks(id, signal) }),
  jobs: () => queryOptions({ queryKey: keys.jobs, queryFn: ({ signal }) => api.jobs(siteZone(), signal) }),
  assetIssues: () => queryOptions({ queryKey: keys.assetIssues, queryFn: ({ signal }) => api.assetIssues(signal) }),
  supplies: () =>
    queryOptions({
      queryKey: keys.supplies,
      queryFn: async ({ signal }) => (await api.supplies(signal)).supplies,
    }),
  stocktakes: () => queryOptions({ queryKey: keys.stocktake('all'), queryFn: ({ signal }) => api.stocktakes(signal) }),
  stocktake: (id: string) =>
    queryOptions({ queryKey: keys.stocktake(id), queryFn: ({ signal }) => api.stocktake(id, signal) }),
  visits: (id: string) => queryOptions({ queryKey: keys.visits(id), queryFn: ({ signal }) => api.visits(id, signal) }),
  attachments: (id: string) =>
    queryOptions({
      queryKey: keys.attachments(id),
      queryFn: ({ signal }) => api.attachments(id, signal),
      // Downloading a file edits no record, so there is no change event for it.
      refetchInterval: ({ state }) =>
        state.data?.attachments.some(
          (attachment) => attachment.state === 'coming' || attachment.state === 'waiting',
        ) === true
          ? attachmentPollMs
          : false,
    }),
  filePolicy: () => queryOptions({ queryKey: keys.filePolicy, queryFn: ({ signal }) => api.filePolicy(signal) }),
  history: (id: string) =>
    queryOptions({ queryKey: keys.history(id), queryFn: ({ signal }) => api.history(id, signal) }),
  list: (kind: ListKind, query: QueryOf<(typeof listPaths)[ListKind]>) =>
    queryOptions({
      queryKey: keys.list(kind, query),
      queryFn: ({ signal }) => api.list(kind, query, signal),
      placeholderData: keepPreviousData,
    }),
  /** Records of any kind, with their field values. */
  recordList: (kind: string, query: RecordFilter) =>
    queryOptions({
      queryKey: keys.recordList(kind, query),
      queryFn: ({ signal }) => api.records({ ...query, kind: [kind] }, signal),
      placeholderData: keepPreviousData,
    }),
  search: (q: string, kind: Kind = '', limit = 12) =>
    queryOptions({
      queryKey: keys.search(q, `${kind}/${String(limit)}`),
      queryFn: ({ signal }) => api.search({ q, kind: kind === '' ? [] : [kind], limit }, signal),
      placeholderData: keepPreviousData,
      enabled: q.trim() !== '',
    }),
  conflicts: (mine: boolean) =>
    queryOptions({ queryKey: keys.conflicts(mine), queryFn: ({ signal }) => api.conflicts({ mine }, signal) }),
  incompleteBundles: () =>
    queryOptions({ queryKey: keys.incompleteBundles, queryFn: ({ signal }) => api.incompleteBundles(signal) }),
  sync: () => queryOptions({ queryKey: keys.sync, queryFn: ({ signal }) => api.sync(signal) }),
  tentativeEdits: (limit = tentativeEditsLimit) =>
    queryOptions({
      queryKey: [...keys.tentativeEdits, limit],
      queryFn: ({ signal }) => api.tentativeEdits({ limit }, signal),
      placeholderData: keepPreviousData,
    }),
  devices: () => queryOptions({ queryKey: keys.devices, queryFn: ({ signal }) => api.devices(signal) }),
  invites: () => queryOptions({ queryKey: keys.invites, queryFn: ({ signal }) => api.invites(signal) }),
  clusterHealth: () =>
    queryOptions({ queryKey: keys.clusterHealth, queryFn: ({ signal }) => api.clusterHealth(signal) }),
  renumbered: () => queryOptions({ queryKey: keys.renumbered, queryFn: ({ signal }) => api.renumbered(signal) }),
  members: () => queryOptions({ queryKey: keys.members, queryFn: ({ signal }) => api.members(signal) }),
  config: () => queryOptions({ queryKey: keys.config, queryFn: ({ signal }) => api.config(signal) }),
  configFile: (path: string, commit = '') =>
    queryOptions({
      queryKey: keys.configFile(path, commit),
      queryFn: ({ signal }) => api.configFile(path, commit === '' ? undefined : commit, signal),
    }),
  configOutline: (path: string) =>
    queryOptions({ queryKey: keys.configOutline(path), queryFn: ({ signal }) => api.configOutline(path, signal) }),
  configForm: (path: string, text: string) =>
    queryOptions({
      queryKey: keys.configForm(path, text),
      queryFn: ({ signal }) => api.configForm({ path, text }, signal),
    }),
  configEffects: (commit: string, path: string, text: string, all: boolean) =>
    queryOptions({
      queryKey: [...keys.configEffects(commit, path, text), all],
      queryFn: ({ signal }) => api.configEffects(path === '' ? { all } : { path, text, all }, signal),
    }),
  configRemovals: () =>
    queryOptions({
      queryKey: [...keys.configAll, 'removals'],
      queryFn: ({ signal }) => api.configRemovals(signal),
      gcTime: 0,
    }),
  configLog: () => queryOptions({ queryKey: keys.configLog, queryFn: ({ signal }) => api.configLog(signal) }),
  configDiff: (from: string, to: string) =>
    queryOptions({ queryKey: keys.configDiff(from, to), queryFn: ({ signal }) => api.configDiff(from, to, signal) }),
  runbooks: () => queryOptions({ queryKey: keys.runbooks, queryFn: ({ signal }) => api.runbooks(signal) }),
  preview: (text: string) =>
    queryOptions({
      queryKey: keys.preview(text),
      queryFn: ({ signal }) => api.preview(text, signal),
      placeholderData: keepPreviousData,
    }),
};
