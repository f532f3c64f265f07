import type { ReactNode } from 'react';
import classes from './clusterHealth.module.css';

/** One row of a definition list: a name, its value and an optional button. */
export function Fact({ name, action, children }: { name: string; action?: ReactNode; children: ReactNode }) {
  return (
    <div className={classes.fact}>
      <dt>{name}</dt>
      <dd>{children}</dd>
      <dd className={classes.act}>{action}</dd>
    </div>
  );
}
