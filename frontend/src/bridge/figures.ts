import { keepPreviousData } from '@tanstack/react-query';
import { asking } from './asking';
import type { Described } from './described';
import { addressOf, call, to } from './http';

/** What is asked of a figure. It is also what stands in the address of the screen that explores it. */
export type Question = { figure: string; where?: string[] } & Partial<
  Record<'by' | 'period' | 'from' | 'to' | 'statistic' | 'row', string>
>;

const always = () => true;

export const figureQueries = {
  all: (language: string) => asking<Described<'FigureList'>>('/reports', '', { language }),
  report: (
    { figure, ...question }: Question,
    language: string,
    tracing: { explain?: true; offset?: number; limit?: number } = {},
  ) => ({
    ...asking<Described<'Report'>>('/reports/{name}', figure, { ...question, ...tracing, language }, always),
    placeholderData: keepPreviousData,
  }),
  dashboards: () => asking<Described<'DashboardList'>>('/dashboards'),
  targets: (language: string) => asking<Described<'GaugeList'>>('/targets', '', { language }),
  gauge: (id: string, language: string) => asking<Described<'Gauge'>>('/records/{id}/gauge', id, { language }),
  proposals: (route: '/improvements/proposals' | '/risks/proposals', language: string) =>
    asking<Described<'Proposals'>>(route, '', { language }),
  budgets: (language: string) => asking<Described<'BudgetList'>>('/budgets', '', { language }),
  billingHistory: (id: string, language: string) =>
    asking<Described<'BillingHistory'>>('/records/{id}/billing-history', id, { language }),
  portfolio: (language: string) => asking<Described<'Portfolio'>>('/portfolio', '', { language }),
  survey: (id: string) => asking<Described<'Survey'>>('/tickets/{id}/survey', id),
  due: () => asking<Described<'DueList'>>('/due'),
};

export const figureApi = {
  saveDashboard: (body: Described<'Dashboard'>) =>
    call<Described<'DashboardSaved'>>('PUT', to('/dashboards/{key}', { key: body.key }), { body }),
  measure: (id: string, as: string, language: string) =>
    call('POST', to('/improvements/{id}/measure', { id }), { body: { as }, query: { language } }),
  rate: (id: string, body: Described<'Rating'>) => call('POST', to('/tickets/{id}/survey', { id }), { body }),
};

export const reportFile = (
  { figure, ...question }: Question,
  more: { language: string; format: string; title: string },
) => addressOf(to('/reports/{name}/file', { name: figure }), { ...question, ...more });
