import { Link, useLocation } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import classes from './area.module.css';
import { Page } from './page';

interface AreaNavProps {
  label: string;
  links: readonly { to: string; label: string }[];
  /** Maps the path of a screen without a link of its own to the link that is marked while it is open. `$id` stands for a record. */
  parents?: Readonly<Record<string, string>>;
}

const recordId = /[\da-f-]{36}/;

/** A row of links between related screens, such as contracts, licences and suppliers. */
export function AreaNav({ label, links, parents }: AreaNavProps) {
  const parent = useLocation({ select: ({ pathname }) => parents?.[pathname.replace(recordId, '$id')] });
  return (
    <nav className={classes.tabs} aria-label={label}>
      {links.map((link) => (
        <Link
          key={link.to}
          to={link.to}
          aria-current={link.to === parent || undefined}
          activeOptions={{ exact: true, includeSearch: false }}
        >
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
