import type { FieldValue, FieldView } from '@/bridge/api.gen';
import { fromSearch, type ReportQuery } from '@/bridge/reports';
import { asList, rawText } from '@/state/mutations';
import { findScopeId, scopes } from '../scopes';

/** Takes the place of a metric's name for the service report, which is stored without a metric. */
export const serviceReport = 'service';

/** The service report stores its sections as its grouping, and has no use for any other. */
const sectionChoices = ['service', 'customer', 'none'];

/** Each option of a query with the field of a saved report that holds it. */
const storedOptions = [
  ['by', 'figure_by'],
  ['period', 'figure_period'],
  ['statistic', 'statistic'],
  ['kind', 'report_kind'],
  ['field', 'report_field'],
  ['date', 'report_date'],
  ['from', 'report_from'],
  ['to', 'report_to'],
  ['percentile', 'report_percentile'],
  ['q', 'report_search'],
  ['top', 'report_top'],
  ['compare', 'report_compare'],
  ['target', 'report_target'],
  ['with', 'report_with'],
  ['chart', 'report_chart'],
] as const;

/** Each schedule with the period that it covers unless the report has its own. */
export const schedulePeriods: Record<string, string> = {
  daily: 'today',
  last_week: 'last_week',
  weekly: 'last_week',
  last_month: 'last_month',
  monthly: 'last_month',
  quarterly: 'last_quarter',
};

interface ReportRecord {
  fields: readonly Pick<FieldView, 'name' | 'value'>[];
}

export const valueOf = (record: ReportRecord | undefined, name: string): FieldValue =>
  record?.fields.find((field) => field.name === name)?.value ?? null;

/** Returns the fields that store a query. A service, team or customer is stored as a reference, so that lists can filter by it. */
export function fieldsOf(query: ReportQuery): Record<string, FieldValue> {
  const { figure, where = [] } = query;
  const references = scopes.map((kind) => [kind, findScopeId(where, kind) ?? null] as const);
  return {
    ...Object.fromEntries(storedOptions.map(([option, field]) => [field, query[option] || null])),
    ...Object.fromEntries(references),
    figure: figure === serviceReport ? null : figure,
    figure_where: where.filter((filter) => references.every(([kind, id]) => id === null || filter !== `${kind}=${id}`)),
  };
}

/** Returns the query that a saved report stores. */
export function queryOf(record: ReportRecord): ReportQuery {
  const text = (name: string) => rawText(valueOf(record, name));
  return fromSearch({
    ...Object.fromEntries(storedOptions.map(([option, field]) => [option, text(field)])),
    figure: text('figure') || serviceReport,
    ...(text('figure') === '' && !sectionChoices.includes(text('figure_by')) && { by: '' }),
    period: text('figure_period') || (schedulePeriods[text('report_schedule')] ?? '30d'),
    where: [
      ...asList(valueOf(record, 'figure_where')),
      ...scopes.filter((kind) => text(kind) !== '').map((kind) => `${kind}=${text(kind)}`),
    ],
  });
}

/** Reports whether a recipient is an email address for which no person exists yet, instead of a person's ID. */
export const isNewRecipient = (recipient: string) => recipient.includes('@');
