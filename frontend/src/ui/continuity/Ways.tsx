import { Link } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import { useText } from '@/state/language';
import { Page } from '@/ui/page';
import classes from './continuity.module.css';

const ways = [
  ['overview', '/continuity'],
  ['status', '/continuity/status'],
  ['plans', '/continuity/plans'],
  ['events', '/continuity/events'],
  ['majors', '/continuity/majors'],
  ['analyses', '/continuity/analyses'],
  ['contacts', '/continuity/contacts'],
  ['pack', '/continuity/pack'],
  ['cutOff', '/continuity/cut-off'],
] as const;

/** From each screen of continuity to the others. */
export function Ways() {
  const t = useText();
  return (
    <nav className={classes.ways} aria-label={t.continuity.title}>
      {ways.map(([name, to]) => (
        <Link key={name} to={to} activeOptions={{ exact: true, includeSearch: false }}>
          {t.continuity.ways[name]}
        </Link>
      ))}
    </nav>
  );
}

/** One of them that is no list. */
export function ContinuityPage({
  title,
  actions,
  children,
}: {
  title: string;
  actions?: ReactNode;
  children: ReactNode;
}) {
  return (
    <Page title={title} actions={actions} bare>
      <Ways />
      <div className={classes.body}>{children}</div>
    </Page>
  );
}
