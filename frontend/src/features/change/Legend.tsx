import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import classes from './schedule.module.css';

/** The first file for a period that the configuration does not have yet. */
function freeFile(taken: readonly string[]): string {
  for (let n = 1; ; n++) {
    const file = `changes/periods/period-${String(n)}.yaml`;
    if (!taken.includes(file)) return file;
  }
}

/** Which days a schedule shows, and what its shades mean. */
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
      <Link to="/configuration" search={{ file: freeFile(files.map((file) => file.path)) }}>
        {t.changes.newPeriod}
      </Link>
    </div>
  );
}
