import { IconPencil, IconUser } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import { api } from '@/bridge/api';
import { keys } from '@/bridge/keys';
import { afterPaint } from '@/lib/afterPaint';
import { useText } from '@/state/language';
import classes from './conversation.module.css';

/** How often presence is polled: slowly when the user is alone, and faster when others are present, because typing indicators expire. */
const idlePollMs = 20_000;
const activePollMs = 4_000;
/** The minimum interval between two typing notifications. */
const typingThrottleMs = 2_000;

/** The number of mounted composers for each record. Replacing one composer with another does not count as leaving. */
const mountCounts = new Map<string, number>();
const leaveDelayMs = 500;

/**
 * Counts one more mounted component that shows the record `id`. The returned cleanup uncounts it and, if none is mounted after a short
 * delay, tells the backend that the user no longer has the record open.
 */
function trackMount(id: string): () => void {
  const count = (by: number) => {
    const total = (mountCounts.get(id) ?? 0) + by;
    if (total === 0) mountCounts.delete(id);
    else mountCounts.set(id, total);
  };
  count(1);
  return () => {
    count(-1);
    setTimeout(() => {
      if (!mountCounts.has(id)) api.presence(id, 'left').catch(() => undefined);
    }, leaveDelayMs);
  };
}

/**
 * Announces that the user has a record open, and shows who else is viewing or typing. A change of `text`, the user's
 * draft, counts as typing, which is only reported while someone else is present.
 */
export function Presence({ id, text }: { id: string; text: string }) {
  const t = useText();
  const client = useQueryClient();
  const { data } = useQuery({
    queryKey: keys.presence(id),
    queryFn: () => afterPaint().then(() => api.presence(id, 'open')),
    refetchInterval: (query) => ((query.state.data?.people.length ?? 0) > 0 ? activePollMs : idlePollMs),
    refetchIntervalInBackground: true,
    retry: false,
    gcTime: 0,
  });
  const others = data?.people ?? [];
  const lastReport = useRef({ text, at: 0 });
  const hasOthers = others.length > 0;
  useEffect(() => {
    if (lastReport.current.text === text) return;
    lastReport.current.text = text;
    if (!hasOthers || text === '' || Date.now() - lastReport.current.at < typingThrottleMs) return;
    lastReport.current.at = Date.now();
    api.presence(id, 'writes').then(
      (response) => client.setQueryData(keys.presence(id), response),
      () => undefined, // presence is ephemeral, and the next report replaces this one
    );
  }, [hasOthers, client, id, text]);
  useEffect(() => trackMount(id), [id]);
  const writing = others.filter((person) => person.writes);
  const shown = writing.length > 0 ? writing : others;
  const names = shown.map((person) => person.title).join(', ');
  const StatusIcon = writing.length > 0 ? IconPencil : IconUser;
  return (
    <div className={classes.company} data-writing={writing.length > 0} role="status" aria-label={t.presence.label}>
      {shown.length > 0 && (
        <>
          <StatusIcon size={14} stroke={1.5} aria-hidden />
          {writing.length > 0
            ? t.presence.typing({ names, count: writing.length })
            : t.presence.viewing({ names, count: others.length })}
        </>
      )}
    </div>
  );
}
