import { Link } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import classes from './area.module.css';
import { Page } from './page';

/** A row of links between related screens, such as contracts, licences and suppliers. */
export function AreaNav({ label, links }: { label: string; links: readonly { to: string; label: string }[] }) {
  return (
    <nav className={classes.ways} aria-label={label}>
      {links.map((link) => (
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

/** The layout of a screen that belongs to a group of related screens, with `nav` as the links between them. Lists have their own layout. */
export function AreaPage({ title, actions, nav, children }: AreaPageProps & { nav: ReactNode }) {
  return (
    <Page title={title} actions={actions} nav={nav} bare>
      <div className={classes.body}>{children}</div>
    </Page>
  );
}
