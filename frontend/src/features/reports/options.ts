import type { MetricView } from '@/bridge/api.gen';
import type { ReportQuery } from '@/bridge/reports';

/** Drops the options that a metric does not support, which the backend would reject. Dashboards share one period among all their tiles. */
export function withSupportedOptions<Q extends ReportQuery>(
  query: Q,
  metric?: Pick<MetricView, 'timed' | 'periodic'>,
): Q {
  const hasDateRange = (query.from ?? '') + (query.to ?? '') !== '';
  return {
    ...query,
    ...(hasDateRange && { period: 'all' }),
    ...(metric?.timed === false && { statistic: '' }),
    ...(metric?.periodic === false && { period: 'today', from: '', to: '' }),
  };
}
