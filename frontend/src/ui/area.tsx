import { Link } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import classes from './area.module.css';
import { Page } from './page';

/** From each screen of an area to the others. */
export function AreaWays({ label, ways }: { label: string; ways: readonly { to: string; label: string }[] }) {
  return (
    <nav className={classes.ways} aria-label={label}>
      {ways.map((way) => (
        <Link key={way.to} to={way.to} activeOptions={{ exact: true, includeSearch: false }}>
          {way.label}
        </Link>
      ))}
    </nav>
  );
}

export interface AreaPageProps {
  title: string;
  actions?: ReactNode;
  children: ReactNode;
}

/** One of them that is no list. */
export function AreaPage({ title, actions, ways, children }: AreaPageProps & { ways: ReactNode }) {
  return (
    <Page title={title} actions={actions} ways={ways} bare>
      <div className={classes.body}>{children}</div>
    </Page>
  );
}
