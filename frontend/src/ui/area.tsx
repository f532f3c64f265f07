import { Link } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import classes from './area.module.css';
import { Page } from './page';

/** The navigation between the screens of an area. */
export function AreaNav({ label, ways }: { label: string; ways: readonly { to: string; label: string }[] }) {
  return (
    <nav className={classes.ways} aria-label={label}>
      {ways.map((link) => (
        <Link key={link.to} to={link.to} activeOptions={{ exact: true, includeSearch: false }}>
          {link.label}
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

/** The page layout for an area's screens other than lists. */
export function AreaPage({ title, actions, ways, children }: AreaPageProps & { ways: ReactNode }) {
  return (
    <Page title={title} actions={actions} ways={ways} bare>
      <div className={classes.body}>{children}</div>
    </Page>
  );
}
