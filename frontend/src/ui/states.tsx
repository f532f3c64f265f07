import { Button, Kbd } from '@mantine/core';
import { IconAlertTriangle, IconPlugConnectedX, type Icon } from '@tabler/icons-react';
import type { ReactNode } from 'react';
import { inBrowserSession } from '@/lib/browserSession';
import { errorMessage } from '@/lib/i18n';
import { describeError } from '@/state/toasts';
import { useText } from '@/state/language';
import classes from './states.module.css';

interface EmptyProps {
  title: string;
  hint?: string;
  icon?: Icon;
  action?: { label: string; run: () => void; key?: string };
  compact?: boolean;
  /** it fills the screen, so its title is the main heading */
  screen?: boolean;
}

/** An empty state with a title, an optional hint and an optional action. */
export function Empty({ title, hint, icon: StateIcon, action, compact = false, screen = false }: EmptyProps) {
  const Title = screen ? 'h1' : 'div';
  return (
    <div className={`${classes.state ?? ''} ${compact ? (classes.compact ?? '') : ''}`}>
      {StateIcon !== undefined && !compact && <StateIcon className={classes.icon} size={32} stroke={1.5} aria-hidden />}
      <Title className={compact ? 'muted' : classes.title}>{title}</Title>
      {hint !== undefined && <div className={classes.text}>{hint}</div>}
      {action !== undefined && (
        <div className={classes.keys}>
          <Button onClick={action.run}>{action.label}</Button>
          {action.key !== undefined && <Kbd>{action.key}</Kbd>}
        </div>
      )}
    </div>
  );
}

/**
 * Shows an error with an explanation, its code and, if `retry` is given, a retry button. `screen` says that the error
 * fills the screen: its title is then the main heading, and a back button joins the retry button.
 */
export function ErrorState({ error, retry, screen = false }: { error: unknown; retry?: () => void; screen?: boolean }) {
  const t = useText();
  const Title = screen ? 'h1' : 'div';
  const { message, code } = describeError(error);
  const isUnreachable = code === 'unreachable';
  const unreachableHelp = inBrowserSession() ? t.browserAccess.unreachableHelp : t.errors.unreachableHelp;
  const StateIcon = isUnreachable ? IconPlugConnectedX : IconAlertTriangle;
  return (
    <div className={classes.state} role="alert">
      <StateIcon className={classes.bad} size={32} stroke={1.5} aria-hidden />
      <Title className={classes.title}>{isUnreachable ? t.errors.unreachableTitle : t.errors.loadFailed}</Title>
      <div className={classes.text}>{isUnreachable ? unreachableHelp : errorMessage(t, code, message)}</div>
      {retry !== undefined && (
        <div className={classes.keys}>
          <Button variant="default" onClick={retry}>
            {t.common.retry}
          </Button>
          {screen && (
            <Button
              variant="subtle"
              color="gray"
              onClick={() => {
                history.back();
              }}
            >
              {t.common.back}
            </Button>
          )}
        </div>
      )}
      <div className={classes.code}>{t.errors.code({ code })}</div>
    </div>
  );
}

/** Skeleton lines shown while data loads, which is only noticeable on a slow disk. */
export function LoadingLines({ count = 6 }: { count?: number }) {
  const t = useText();
  return (
    <div className={classes.lines} role="status" aria-label={t.common.loading} data-skeleton>
      {Array.from({ length: count }, (_, i) => (
        <div key={i} style={{ width: `${String(88 - ((i * 17) % 40))}%` }} />
      ))}
    </div>
  );
}

export interface Loadable<T> {
  data: T | undefined;
  error: unknown;
  refetch: () => unknown;
}

/**
 * Renders a query's data, its error, or a loading skeleton of `lines` lines. Data stays visible during a refetch, even
 * if that fails, unless the record has become restricted. `screen` shows an error as the whole screen, with a main
 * heading and a back button.
 */
export function Loaded<T>({
  query,
  children,
  lines,
  screen = false,
}: {
  query: Loadable<T>;
  children: (data: T) => ReactNode;
  lines?: number;
  screen?: boolean;
}) {
  const { code, message } = describeError(query.error);
  if (code === 'restricted') return <Empty screen={screen} compact={!screen} title={message} />;
  if (query.data !== undefined) return <>{children(query.data)}</>;
  return <NotLoaded query={query} lines={lines} screen={screen} />;
}

/** Stands in for a query's missing data with its error, or else with a loading skeleton of `lines` lines. */
export function NotLoaded({ query, lines, screen }: { query: Loadable<unknown>; lines?: number; screen?: boolean }) {
  if (query.error === null || query.error === undefined) return <LoadingLines count={lines} />;
  return <ErrorState error={query.error} retry={() => void query.refetch()} screen={screen} />;
}
