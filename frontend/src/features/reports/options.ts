import type { MetricView } from '@/bridge/api.gen';
import type { ReportQuery } from '@/bridge/reports';
import { ratioOf } from './builder/ratio';

const aggregates = ['count', 'distinct', 'sum', 'average', 'median', 'percentile', 'minimum', 'maximum'];

/**
 * Returns the query with the options reset that the backend would reject: a period next to a date range, and a statistic or period that
 * the metric does not support. With a second metric, the statistic may belong to that one.
 * Dashboards share one period among all their tiles.
 */
export function withSupportedOptions<Q extends ReportQuery>(
  query: Q,
  metric?: Pick<MetricView, 'timed' | 'periodic'>,
): Q {
  const hasDateRange = (query.from ?? '') + (query.to ?? '') !== '';
  const isUntimed = metric === undefined ? aggregates.includes(query.figure) : !metric.timed;
  return {
    ...query,
    ...(hasDateRange && { period: 'all' }),
    ...(isUntimed && ((query.with ?? '') === '' || ratioOf(query) !== undefined) && { statistic: '' }),
    ...(metric?.periodic === false && { period: 'today', from: '', to: '' }),
  };
}

/** Returns the statistic with which a time metric is computed: the chosen one, or else the metric's default. */
export const statisticOf = ({ figure, statistic = '' }: Pick<ReportQuery, 'figure' | 'statistic'>): string =>
  statistic || (figure === 'mtta' ? 'mean' : 'median');
