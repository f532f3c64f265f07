import type { ReactNode } from 'react';
import classes from './reports.module.css';

export interface MetricSummaryItem {
  label: string;
  value: ReactNode;
  /** shown in smaller type below the value */
  hint?: ReactNode;
  bad?: boolean;
}

/** Shows a row of labelled metrics. */
export function MetricSummary({ metrics }: { metrics: readonly MetricSummaryItem[] }) {
  return (
    <dl className={classes.figures}>
      {metrics.map(({ label, value, hint, bad = false }) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd className={`num ${bad ? (classes.bad ?? '') : ''}`}>{value}</dd>
          {hint !== undefined && hint !== '' && <dd className={classes.hint}>{hint}</dd>}
        </div>
      ))}
    </dl>
  );
}
