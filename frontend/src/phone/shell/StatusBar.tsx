import { IconAlertTriangle, IconChevronRight, IconCloud, IconCloudOff } from '@tabler/icons-react';
import { Link } from 'wouter';
import { useStore } from '@/lib/store';
import { parseInstant, relativeTime } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { stored } from '../database';
import { needsAttention } from '../outbox';
import { connection } from '../sync';
import classes from './shell.module.css';

/** Says how old the data is and how many actions are waiting, and links to the outbox. */
export function StatusBar() {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  const { session, actions } = useStore(stored);
  const { state } = useStore(connection);
  const syncedAt = parseInstant(session?.syncedAt);
  const failed = actions.filter(needsAttention).length;
  const waiting = actions.filter((action) => action.state === 'unsent' || action.state === 'tentative').length;
  const isConnected = state === 'online' || state === 'unknown';
  const StateIcon = failed > 0 ? IconAlertTriangle : isConnected ? IconCloud : IconCloudOff;
  return (
    <header className={classes.header}>
      <Link href="/outbox" className={classes.status} data-tone={failed > 0 ? 'bad' : isConnected ? undefined : 'risk'}>
        <StateIcon size={20} aria-hidden />
        <span>
          {state === 'offline' && <b>{t.phone.offline} · </b>}
          {syncedAt === null
            ? t.phone.neverSynced
            : t.phone.lastSync({ time: relativeTime(syncedAt, now < syncedAt ? syncedAt : now, language, true) })}
          <b aria-live="polite">
            {failed > 0 && <span>{t.phone.failedCount({ count: failed })}</span>}
            {waiting > 0 && <span>{t.phone.waitingCount({ count: waiting })}</span>}
          </b>
        </span>
        <IconChevronRight size={16} aria-hidden />
      </Link>
    </header>
  );
}
