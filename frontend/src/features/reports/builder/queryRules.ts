import type { MetricList, MetricView, ReportField } from '@/bridge/api.gen';
import type { ReportQuery } from '@/bridge/reports';
import { type Filter, formatFilters, noValue, parseFilters } from './filters';
import { formatRatio, ratioOf } from './ratio';
import { anyTimeBetween, datesOf } from './timeBetween';

/** The groupings of a query, such as "team", "week" or "warranty_until:month". */
export const groupingsOf = ({ by = '' }: Pick<ReportQuery, 'by'>): string[] => by.split(',').filter(Boolean);

/** Returns a grouping without the interval of its date field. */
export const groupingName = (grouping: string): string => grouping.replace(/:.*/, '');

export const isInterval = (list: MetricList, name: string): boolean => list.intervals.some(({ key }) => key === name);

export const isNumeric = ({ type }: ReportField): boolean => ['number', 'money', 'minutes'].includes(type);

/** Returns the fields over which an aggregate can be computed. */
export const measurableFields = (figure: string, fields: readonly ReportField[]): ReportField[] =>
  fields.filter((field) => (figure === 'distinct' ? !isNumeric(field) && field.type !== 'date' : isNumeric(field)));

/** Returns a query's built-in metric, or undefined for an aggregate. */
export const metricOf = (list: MetricList, { figure }: ReportQuery): MetricView | undefined =>
  list.figures.find(({ name }) => name === figure);

/** Reports whether a query's period has a start, without which it has no previous period. */
export function isComparable(list: MetricList, query: ReportQuery): boolean {
  const { from = '', to = '', period = '' } = query;
  return metricOf(list, query)?.periodic !== false && (from !== '' || (to === '' && period !== 'all'));
}

/** Customers share services, so these metrics can be filtered by customer but not grouped by it. */
const perServiceMetrics = ['availability', 'downtime', 'performance', 'change_success', 'mttr', 'mtbf'];

export const canGroupBy = (figure: string, field: string): boolean =>
  field !== 'customer' || !perServiceMetrics.includes(figure);

const hasDimension = (metric: MetricView, name: string) => metric.fields.some(({ key }) => key === name);

/** Reports whether a subject counts tickets. All such subjects share the fields of tickets. */
function isOfTickets(list: MetricList, subject: Subject): boolean {
  const metric = metricOf(list, subject);
  return metric === undefined ? (subject.kind || 'ticket') === 'ticket' : hasDimension(metric, 'caller');
}

/** Reports whether fields belong to the records of one list, which can be searched. Those of costs, for example, do not. */
export const isListed = (fields: readonly ReportField[]): boolean => fields.some(({ name }) => name === 'createdAt');

/** Reports whether a grouping divides the period: it is an interval, or the date field to which the period applies. */
export const dividesPeriod = (list: MetricList, query: ReportQuery, grouping: string): boolean =>
  isInterval(list, grouping) ||
  (metricOf(list, query) === undefined && groupingName(grouping) === (query.date || 'createdAt'));

/** Returns the metrics that can be shown beside a query's own, which are those that have its only grouping. */
export function secondMetrics(list: MetricList, query: ReportQuery): MetricView[] {
  const own = metricOf(list, query);
  const [name, second] = groupingsOf(query).map(groupingName);
  if (second !== undefined || own?.periodic === false || ratioOf(query) !== undefined) return [];
  const others = list.figures.filter((metric) => metric !== own && metric.periodic);
  if (name === undefined || dividesPeriod(list, query, name)) return others;
  const isTicketField = isOfTickets(list, query) && !list.figures.some((metric) => hasDimension(metric, name));
  return others.filter((metric) =>
    isTicketField
      ? isOfTickets(list, { figure: metric.name })
      : hasDimension(metric, name) && canGroupBy(metric.name, name),
  );
}

/** Returns the time metric to which a query's statistic applies: its own, or else the second one beside a count or a metric. */
export function timeMetricOf(list: MetricList, query: ReportQuery): MetricView | undefined {
  const own = metricOf(list, query);
  if (own === undefined && query.figure !== 'count') return undefined;
  return [own, metricOf(list, { figure: query.with ?? '' })].find((metric) => metric?.timed);
}

/** Removes the options that the query's metrics, period, date field and groupings rule out. */
export function withConsistentOptions(list: MetricList, query: ReportQuery): ReportQuery {
  const groupings = groupingsOf(query);
  const second = secondMetrics(list, query).find(({ name }) => name === query.with)?.name;
  const isTimed = timeMetricOf(list, { ...query, with: second }) !== undefined;
  return {
    ...query,
    by: groupings.every((grouping) => dividesPeriod(list, query, grouping)) ? groupings[0] : query.by,
    compare: isComparable(list, query) ? query.compare : undefined,
    top: isRanked(list, query) ? query.top : undefined,
    with: ratioOf(query) === undefined ? second : query.with,
    statistic: isTimed ? query.statistic : undefined,
    percentile: isTimed || query.figure === 'percentile' ? query.percentile : undefined,
  };
}

/** Keeps each choice of how a denominator is grouped with its grouping, when the report's groupings change from `before`. */
export function withMatchedGroupings(before: ReportQuery, query: ReportQuery): ReportQuery {
  const ratio = ratioOf(query);
  if (ratio === undefined || before.by === query.by) return query;
  const matches = groupingsOf(query).map((grouping) => ratio.matches[groupingsOf(before).indexOf(grouping)] ?? '');
  return { ...query, with: formatRatio({ ...ratio, matches }) };
}

/** Reports whether a query is grouped by anything but time. */
export const isRanked = (list: MetricList, query: ReportQuery): boolean =>
  groupingsOf(query).some((grouping) => !isInterval(list, grouping) && !grouping.includes(':'));

/** The kinds whose records are events, and are usually counted per period. Others, such as assets, are counted as a whole. */
const eventKinds = [
  'visit',
  'major_incident',
  'ticket',
  'incident',
  'request',
  'problem',
  'change',
  'release',
  'task',
  'outage',
  'alert',
];

export const isInventoryKind = (kind = 'ticket'): boolean => !eventKinds.includes(kind);

/** What a report measures: a built-in metric, or an aggregate of a record kind. */
export type Subject = Pick<ReportQuery, 'figure' | 'kind'>;

/** Returns the field to measure at first. For contracts, assets and other inventories, that is what they cost. */
function defaultField({ kind }: Subject, measurable: readonly ReportField[]): string {
  const own = measurable.filter(({ via }) => via === undefined);
  const amounts = isInventoryKind(kind) ? own.filter(({ type }) => type === 'money') : [];
  // The prices of contracts cover different billing periods, so only their annual costs add up.
  return (amounts.find(({ name }) => name === 'yearly_cost') ?? amounts[0] ?? own[0])?.name ?? anyTimeBetween;
}

/** Changes what a query measures. It keeps the groupings, filters and options that the new subject, with its `fields`, also has. */
export function withSubject(
  list: MetricList,
  query: ReportQuery,
  subject: Subject,
  fields: readonly ReportField[],
): ReportQuery {
  const metric = metricOf(list, subject);
  const find = (name: string | undefined) => fields.find((field) => field.name === name);
  const numbers = measurableFields(subject.figure, fields);
  const { figure } = subject;
  const hasDates = (name = '') => datesOf(name)?.every((date) => date === 'now' || find(date) !== undefined) === true;
  const keepsField =
    numbers.some(({ name }) => name === query.field) || (figure !== 'distinct' && hasDates(query.field));
  const field = keepsField ? query.field : defaultField(subject, numbers);
  const isInventory = subject.kind !== query.kind && isInventoryKind(subject.kind);
  const keepsGrouping = (name: string) =>
    isInterval(list, name) ? !isInventory : (find(name) !== undefined || hasDates(name)) && canGroupBy(figure, name);
  const hasSameRecords =
    (subject.kind !== undefined && subject.kind === query.kind) ||
    (isOfTickets(list, query) && isOfTickets(list, subject));
  const filters = parseFilters(query.where).map((filter) => {
    const same = find(filter.field);
    return hasSameRecords && (same !== undefined || filter.field === 'view' || hasDates(filter.field))
      ? filter
      : withValidValues(filter, same);
  });
  return {
    ...query,
    ...(isInventory && { period: 'all', from: undefined, to: undefined }),
    figure,
    kind: subject.kind,
    field: metric === undefined && figure !== 'count' ? field : undefined,
    date: metric === undefined ? find(query.date)?.name : undefined,
    percentile: figure === query.figure ? query.percentile : undefined,
    by: groupingsOf(query)
      .filter((grouping) => keepsGrouping(groupingName(grouping)))
      .join(','),
    where: formatFilters(filters),
    q: isListed(fields) ? query.q : undefined,
    target: undefined, // it is in the unit of the previous subject
  };
}

/** Removes the values that a field may not have, such as the status of a ticket from a filter on changes. */
function withValidValues(filter: Filter, field: ReportField | undefined): Filter {
  const isValid = (value: string) =>
    field !== undefined &&
    (value === noValue || (field.choices?.some(({ key }) => key === value) ?? field.type !== 'text'));
  return { ...filter, values: filter.values.filter(isValid) };
}
