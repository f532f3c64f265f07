import { queryOptions } from '@tanstack/react-query';
import type { Language } from '@/lib/i18n';
import { liveQuery } from './liveQuery';
import type { PackSettings } from './api.gen';
import { type BodyOf, get, post, put, urlOf } from './http';
import { keys } from './keys';
import { siteZone } from '@/lib/zone';
export type Occasion = BodyOf<'/plans/{id}/start'>['occasion'];

export const continuityQueries = {
  /** The continuity events and major incidents in progress, with the user's part in them. */
  active: () => liveQuery('/continuity/now', {}, ({ events }) => events.length > 0),
  readiness: () => liveQuery('/continuity/readiness', {}),
  analysis: (id: string) => liveQuery('/continuity/analyses/{id}', { path: { id } }),
  plan: (id: string) => liveQuery('/plans/{id}/course', { path: { id } }),
  runbooks: () =>
    queryOptions({
      queryKey: [...keys.runbooks, 'for-plans'],
      queryFn: ({ signal }) => get('/plans/runbooks', { signal }),
    }),
  event: (id: string) => liveQuery('/continuity/events/{id}', { path: { id } }, ({ ended }) => ended === undefined),
  contacts: () => liveQuery('/continuity/contacts', {}),
  candidates: () => liveQuery('/majors/candidates', {}),
  ticketMajor: (id: string) => liveQuery('/tickets/{id}/major', { path: { id } }),
  major: (id: string) => liveQuery('/majors/{id}', { path: { id } }),
  status: (language: Language, days: number, site = '') =>
    liveQuery('/continuity/status', { query: { language, zone: siteZone(), days, site } }, () => true),
  pack: () => liveQuery('/continuity/pack', {}),
  /** Who issues the numbers of paper tickets. */
  numberKeeper: () =>
    queryOptions({
      queryKey: [...keys.syncAll, 'number-keeper'],
      queryFn: ({ signal }) => get('/continuity/numbers', { signal }),
    }),
};

export const continuityApi = {
  fromRunbook: (body: BodyOf<'/plans/from-runbook'>) => post('/plans/from-runbook', { body }),
  /** Activates or exercises a plan, or returns its continuity event that is already in progress. */
  start: (id: string, body: BodyOf<'/plans/{id}/start'>) => post('/plans/{id}/start', { path: { id }, body }),
  recordStep: (id: string, body: BodyOf<'/continuity/events/{id}/ticks'>) =>
    post('/continuity/events/{id}/ticks', { path: { id }, body }),
  confirmContact: (phone: string) => post('/continuity/contacts/confirm', { body: { phone } }),
  proposeMajor: (id: string) => post('/tickets/{id}/major', { path: { id } }),
  publishUpdate: (id: string, body: BodyOf<'/majors/{id}/updates'>) =>
    post('/majors/{id}/updates', { path: { id }, body }),
  savePackSettings: (body: BodyOf<'/continuity/pack', 'put'>) => put('/continuity/pack', { body }),
};

const localeOf = (language: Language) => ({ language, zone: siteZone() });

/** The addresses of downloads. */
export const continuityFiles = {
  report: (id: string, language: Language) =>
    urlOf('/continuity/events/{id}/report', { path: { id }, query: localeOf(language) }),
  statusPage: (language: Language, days: number) =>
    urlOf('/continuity/status/page', { query: { ...localeOf(language), days } }),
  statusPdf: (language: Language) => urlOf('/continuity/status/paper', { query: localeOf(language) }),
  packPage: (language: Language, { site, role }: PackSettings) =>
    urlOf('/continuity/pack/page', { query: { ...localeOf(language), site, role } }),
  packPdf: (language: Language, { site, role }: PackSettings) =>
    urlOf('/continuity/pack/paper', { query: { ...localeOf(language), site, role } }),
  /** A new sheet of numbers for paper tickets. */
  numbers: (language: Language) => urlOf('/continuity/numbers/labels', { query: localeOf(language) }),
};
