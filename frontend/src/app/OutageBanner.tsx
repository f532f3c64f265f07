import { CloseButton } from '@mantine/core';
import { IconPlugConnectedX } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { Link, useLocation } from '@tanstack/react-router';
import { useState } from 'react';
import { queries } from '@/bridge/queries';
import { errorMessage } from '@/lib/i18n';
import { formatClockTime, parseInstant } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import classes from './frame.module.css';

/**
 * Tells users of an offline device which peers are reachable, how many edits are not synced and that decisions must wait. It can be
 * dismissed until the next outage.
 */
export function OutageBanner() {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  const { data } = useQuery(queries.sync());
  const [hidden, setHidden] = useState('');
  const key = data?.since ?? 'unknown';
  // The Sync screen shows the same information in its headline.
  const pathname = useLocation({ select: (location) => location.pathname });
  if (data === undefined || data.state !== 'cut_off' || hidden === key || pathname === '/sync') return null;
  const since = parseInstant(data.since);
  const names = (data.peers ?? []).filter((peer) => peer.connected).map((peer) => peer.name);
  const words = [
    since === null
      ? t.frame.outage.sinceUnknown
      : t.frame.outage.since({ time: formatClockTime(since, now, language) }),
    names.length === 0 ? t.frame.outage.nobody : t.frame.outage.reachable({ names: names.join(', ') }),
    ...(data.waiting > 0 ? [t.frame.outage.waiting({ count: data.waiting })] : []),
    t.frame.outage.undecided,
  ];
  return (
    <section className={classes.outage} aria-label={t.frame.outage.title}>
      <IconPlugConnectedX size={16} stroke={1.5} aria-hidden />
      <span>
        {data.shutOut === true || data.inactive === true ? errorMessage(t, data.state, data.sentence) : words.join(' ')}
      </span>
      <Link to="/continuity/cut-off">{t.offline.whatNow}</Link>
      <Link to="/sync">{t.frame.outage.more}</Link>
      <CloseButton
        size="sm"
        aria-label={t.frame.outage.hide}
        onClick={() => {
          setHidden(key);
        }}
      />
    </section>
  );
}
