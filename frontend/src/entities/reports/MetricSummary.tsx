import type { ReactNode } from 'react';
import classes from './reports.module.css';

export interface Figure {
  label: string;
  value: ReactNode;
  /** smaller, below the value */
  hint?: ReactNode;
  bad?: boolean;
}

/** Some figures beside each other, each under its name. */
export function Figures({ figures }: { figures: readonly Figure[] }) {
  return (
    <dl className={classes.figures}>
      {figures.map(({ label, value, hint, bad = false }) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd className={`num ${bad ? (classes.bad ?? '') : ''}`}>{value}</dd>
          {hint !== undefined && hint !== '' && <dd className={classes.hint}>{hint}</dd>}
        </div>
      ))}
    </dl>
  );
}
