import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import classes from './schedule.module.css';

/** Returns a configuration path for a new maintenance window or blackout: the first changes/periods/period-N.yaml not in `taken`. */
function unusedPeriodPath(taken: readonly string[]): string {
  for (let n = 1; ; n++) {
    const file = `changes/periods/period-${String(n)}.yaml`;
    if (!taken.includes(file)) return file;
  }
}

/** Explains the schedule's background shades and links to creating a maintenance window or blackout. The children come first. */
export function Legend({ children }: { children: ReactNode }) {
  const t = useText();
  const files = useQuery(queries.config()).data?.files ?? [];
  return (
    <div className={classes.legend}>
      {children}
      {Object.entries(t.changes.legend).map(([shade, label]) => (
        <span key={shade}>
          <i data-shade={shade} /> {label}
        </span>
      ))}
      <Link to="/configuration" search={{ file: unusedPeriodPath(files.map((file) => file.path)) }}>
        {t.changes.newPeriod}
      </Link>
    </div>
  );
}
