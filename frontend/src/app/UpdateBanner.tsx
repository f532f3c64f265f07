import { CloseButton } from '@mantine/core';
import { IconAlertTriangle, IconDownload } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { Link, useLocation } from '@tanstack/react-router';
import { useState } from 'react';
import { updatesQuery } from '@/bridge/updates';
import { inBrowserSession } from '@/lib/browserSession';
import { useText } from '@/state/language';
import classes from './frame.module.css';

/** Returns what the user should know about updates: a pending restart, a verified update, or the withdrawal of the running version. */
function useUpdateNotice(): { text: string; isWarning?: true } | undefined {
  const t = useText();
  const { data } = useQuery({ ...updatesQuery, enabled: !inBrowserSession() });
  if (data === undefined) return undefined;
  if (data.restartNeeded) return { text: t.updates.restartNeeded };
  const offered = data.updates.find(({ status }) => status === 'ready' || status === 'available');
  if (offered !== undefined) return { text: t.updates.offer({ version: offered.version }) };
  const running = data.updates.filter(({ version }) => version === data.version);
  const isWithdrawn = running.length > 0 && running.every(({ status }) => status === 'withdrawn');
  return isWithdrawn ? { text: t.updates.runningWithdrawn({ version: data.version }), isWarning: true } : undefined;
}

/** Offers a software update on every screen but Sync. A dismissed notice returns at the next start. */
export function UpdateBanner() {
  const t = useText();
  const { text: notice, isWarning = false } = useUpdateNotice() ?? {};
  const NoticeIcon = isWarning ? IconAlertTriangle : IconDownload;
  const [dismissed, setDismissed] = useState<string>();
  const isOnSystem = useLocation({ select: (location) => location.pathname === '/administration/system' });
  if (notice === undefined || notice === dismissed || isOnSystem) return null;
  return (
    <section className={classes.outage} data-calm={!isWarning} aria-label={t.sync.updates}>
      <NoticeIcon size={16} stroke={1.5} aria-hidden />
      <span>{notice}</span>
      <Link to="/administration/system" search={{ tab: 'updates' }}>
        {t.updates.show}
      </Link>
      <CloseButton
        size="sm"
        aria-label={t.frame.outage.hide}
        onClick={() => {
          setDismissed(notice);
        }}
      />
    </section>
  );
}
