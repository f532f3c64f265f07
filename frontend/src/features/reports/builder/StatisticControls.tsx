import { useText } from '@/state/language';
import { Select } from '@/ui/inputs/Select';
import { DeferredInput } from '../DeferredInput';
import { statisticOf } from '../options';
import type { ControlsProps } from './controls';
import { timeMetricOf } from './queryRules';

const defaultPercentile = 90;

/** Selects the statistic of a report's time metric, and which percentile to compute. */
export function StatisticControls({ list, query, set }: ControlsProps) {
  const t = useText();
  const messages = t.reportBuilder;
  const metric = timeMetricOf(list, query);
  const hasPercentile = query.figure === 'percentile' || query.statistic === 'p90' || (query.percentile ?? 0) > 0;
  return (
    <>
      {metric !== undefined && (
        <Select
          label={messages.statistic}
          data={Object.entries(messages.statistics).map(([value, label]) => ({ value, label }))}
          value={hasPercentile ? 'p90' : statisticOf({ ...query, figure: metric.name })}
          onChange={(value) => {
            set({ statistic: value, percentile: undefined });
          }}
          fit
        />
      )}
      {hasPercentile && (
        <DeferredInput
          label={messages.statistics.p90}
          inputMode="numeric"
          value={String(query.percentile || defaultPercentile)}
          validate={(text) => (/^([1-9]\d?|100)$/.test(text) ? undefined : t.common.notUpTo({ maximum: '100' }))}
          onChange={(text) => {
            set({ percentile: Number(text) || defaultPercentile, statistic: undefined });
          }}
        />
      )}
    </>
  );
}
