import type { FigureView } from '@/bridge/api.gen';
import type { ReportQuery } from '@/bridge/reports';

/** Drops the options that a metric does not take, which the program would refuse. Dashboards share one period among all their tiles. */
export function withSupportedOptions<Q extends ReportQuery>(
  question: Q,
  metric?: Pick<FigureView, 'timed' | 'periodic'>,
): Q {
  const dated = (question.from ?? '') + (question.to ?? '') !== '';
  return {
    ...question,
    ...(dated && { period: 'all' }),
    ...(metric?.timed === false && { statistic: '' }),
    ...(metric?.periodic === false && { period: 'today', from: '', to: '' }),
  };
}
