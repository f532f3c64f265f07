import { queryOptions } from '@tanstack/react-query';
import { asking } from './asking';
import type { RecordView } from './contract';
import type { Described } from './described';
import { addressOf, call, type Query, to } from './http';
import { keys } from './keys';
import { siteZone } from '@/lib/zone';

export type CourseStep = Described<'CourseStep'>;
export type PlanView = Described<'PlanView'>;
export type EventView = Described<'EventView'>;
export type NewTick = Described<'NewTick'>;
export type PackOrder = Described<'PackOrder'>;
export type Occasion = 'exercise' | 'real';

export const continuityQueries = {
  now: () => asking<Described<'Emergencies'>>('/continuity/now', '', {}, ({ events }) => events.length > 0),
  readiness: () => asking<Described<'Readiness'>>('/continuity/readiness'),
  analysis: (id: string) => asking<Described<'Analysis'>>('/continuity/analyses/{id}', id),
  plan: (id: string) => asking<PlanView>('/plans/{id}/course', id),
  runbooks: () =>
    queryOptions({
      queryKey: [...keys.runbooks, 'for-plans'],
      queryFn: ({ signal }) => call<Described<'Runbooks'>>('GET', to('/plans/runbooks'), { signal }),
    }),
  event: (id: string) => asking<EventView>('/continuity/events/{id}', id, {}, ({ ended }) => ended === undefined),
  contacts: () => asking<Described<'CallTree'>>('/continuity/contacts'),
  candidates: () => asking<Described<'MajorCandidates'>>('/majors/candidates'),
  ticketMajor: (id: string) => asking<Described<'MajorCandidate'>>('/tickets/{id}/major', id),
  major: (id: string) => asking<Described<'MajorView'>>('/majors/{id}', id),
  status: (language: string, days: string) =>
    asking<Described<'StatusBoard'>>('/continuity/status', '', { language, zone: siteZone(), days }, () => true),
  pack: () => asking<PackOrder>('/continuity/pack'),
  numberKeeper: () =>
    queryOptions({
      queryKey: [...keys.syncAll, 'number-keeper'],
      queryFn: ({ signal }) => call<Described<'NumberKeeper'>>('GET', to('/continuity/numbers'), { signal }),
    }),
};

export const continuityApi = {
  fromRunbook: (body: { path: string } | { title: string; text: string }) =>
    call<RecordView>('POST', to('/plans/from-runbook'), { body }),
  start: (id: string, body: { occasion: Occasion; major: string | undefined }) =>
    call<RecordView>('POST', to('/plans/{id}/start', { id }), { body }),
  tick: (id: string, body: NewTick) => call<EventView>('POST', to('/continuity/events/{id}/ticks', { id }), { body }),
  confirmContact: (phone: string) => call<RecordView>('POST', to('/continuity/contacts/confirm'), { body: { phone } }),
  proposeMajor: (id: string) => call<RecordView>('POST', to('/tickets/{id}/major', { id })),
  tell: (id: string, body: Described<'NewUpdate'>) =>
    call<RecordView>('POST', to('/majors/{id}/updates', { id }), { body }),
  orderPack: (body: PackOrder) => call<PackOrder>('PUT', to('/continuity/pack'), { body }),
};

const file = (path: string, language: string, more: Query = {}) =>
  addressOf(path, { language, zone: siteZone(), ...more });

/** The addresses of what people save. */
export const continuityFiles = {
  report: (id: string, language: string) => file(to('/continuity/events/{id}/report', { id }), language),
  statusPage: (language: string, days: string) => file(to('/continuity/status/page'), language, { days }),
  statusPaper: (language: string) => file(to('/continuity/status/paper'), language),
  packPage: (language: string, { site, role }: PackOrder) =>
    file(to('/continuity/pack/page'), language, { site, role }),
  packPaper: (language: string, { site, role }: PackOrder) =>
    file(to('/continuity/pack/paper'), language, { site, role }),
  numbers: (language: string) => file(to('/continuity/numbers/labels'), language),
};
