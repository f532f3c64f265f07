import { CloseButton } from '@mantine/core';
import { IconAlertTriangle } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { Link, useLocation } from '@tanstack/react-router';
import { useState } from 'react';
import { queries } from '@/bridge/queries';
import { inBrowserSession } from '@/lib/browserSession';
import { errorMessage } from '@/lib/i18n';
import { useText } from '@/state/language';
import classes from './frame.module.css';

/** Shows notices about this device's data on every screen but Sync. A dismissed notice returns after a reload. */
export function Notices() {
  const t = useText();
  const { data } = useQuery(queries.sync());
  const [read, setRead] = useState<readonly string[]>([]);
  // The Sync screen lists these notices itself.
  const pathname = useLocation({ select: (location) => location.pathname });
  const unread = (data?.notices ?? []).filter((notice) => !read.includes(notice.sentence));
  if (pathname === '/sync' || inBrowserSession()) return null;
  return unread.map((notice) => (
    <section key={notice.name} className={classes.outage} aria-label={t.frame.notice.title}>
      <IconAlertTriangle size={16} stroke={1.5} aria-hidden />
      <span>{errorMessage(t, notice.name, notice.sentence)}</span>
      <Link to="/sync">{t.frame.outage.more}</Link>
      <CloseButton
        size="sm"
        aria-label={t.frame.outage.hide}
        onClick={() => {
          setRead([...read, notice.sentence]);
        }}
      />
    </section>
  ));
}
