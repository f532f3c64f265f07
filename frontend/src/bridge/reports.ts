import { keepPreviousData } from '@tanstack/react-query';
import type { Language } from '@/lib/i18n';
import { liveQuery } from './liveQuery';
import { type BodyOf, post, put, type QueryOf, urlOf } from './http';

/** The metric and options of a report. The metric explorer keeps the same values in its address. */
export type ReportQuery = { figure: string; where?: string[]; statistic?: string } & Pick<
  ReportParameters,
  'by' | 'period' | 'from' | 'to' | 'row'
>;

type ReportParameters = QueryOf<'/reports/{name}'>;

/**
 * Returns a report's query parameters, which are all its options except the metric's name. The statistic may come from the address bar and
 * is passed on unchecked, because the program explains why it refuses one.
 */
const parametersOf = ({ figure: _figure, statistic, ...reportQuery }: ReportQuery) => ({
  ...reportQuery,
  statistic: statistic as ReportParameters['statistic'],
});

const always = () => true;

export const reportQueries = {
  all: (language: Language) => liveQuery('/reports', { query: { language } }),
  report: (
    reportQuery: ReportQuery,
    language: Language,
    drillDown: Pick<ReportParameters, 'explain' | 'offset' | 'limit'> = {},
  ) => ({
    ...liveQuery(
      '/reports/{name}',
      { path: { name: reportQuery.figure }, query: { ...parametersOf(reportQuery), ...drillDown, language } },
      always,
    ),
    placeholderData: keepPreviousData,
  }),
  dashboards: () => liveQuery('/dashboards', {}),
  targets: (language: Language) => liveQuery('/targets', { query: { language } }),
  /** A record's metric, compared with its target. */
  gauge: (id: string, language: Language) => liveQuery('/records/{id}/gauge', { path: { id }, query: { language } }),
  proposals: (route: '/improvements/proposals' | '/risks/proposals', language: Language) =>
    liveQuery(route, { query: { language } }),
  budgets: (language: Language) => liveQuery('/budgets', { query: { language } }),
  billingHistory: (id: string, language: Language) =>
    liveQuery('/records/{id}/billing-history', { path: { id }, query: { language } }),
  portfolio: (language: Language) => liveQuery('/portfolio', { query: { language } }),
  survey: (id: string) => liveQuery('/tickets/{id}/survey', { path: { id } }),
  /** The governance tasks that are overdue or due within two weeks. */
  due: () => liveQuery('/due', {}),
};

export const reportApi = {
  saveDashboard: (body: BodyOf<'/dashboards/{key}', 'put'>) =>
    put('/dashboards/{key}', { path: { key: body.key }, body }),
  /** Saves the current value of an improvement's metric as its baseline or result. */
  measure: (id: string, as: BodyOf<'/improvements/{id}/measure'>['as'], language: Language) =>
    post('/improvements/{id}/measure', { path: { id }, body: { as }, query: { language } }),
  /** Answers a ticket's satisfaction survey. */
  rate: (id: string, body: BodyOf<'/tickets/{id}/survey'>) => post('/tickets/{id}/survey', { path: { id }, body }),
};

export const reportFileUrl = (
  reportQuery: ReportQuery,
  more: Pick<QueryOf<'/reports/{name}/file'>, 'language' | 'format' | 'title'>,
) =>
  urlOf('/reports/{name}/file', {
    path: { name: reportQuery.figure },
    query: { ...parametersOf(reportQuery), ...more },
  });
