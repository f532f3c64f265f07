import { Button } from '@mantine/core';
import { IconPlugConnectedX } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import type { DrillView } from '@/bridge/api.gen';
import { continuityQueries } from '@/bridge/continuity';
import { drillApi } from '@/bridge/drills';
import { notify } from '@/bridge/window';
import { formatClockTime } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { useAction } from '@/state/useAction';
import { RecordLink } from '@/records/links';
import classes from './frame.module.css';

/** Tells a drill's responders and its organiser on every screen that it is running, and lets them leave or end it. */
export function DrillBanner() {
  const drill = useQuery(continuityQueries.active()).data?.drill;
  return drill === undefined ? null : <RunningDrill key={drill.event.id} drill={drill} />;
}

function RunningDrill({ drill: { event, until, here, mayEnd } }: { drill: DrillView }) {
  const t = useText();
  const time = formatClockTime(new Date(until), useNow(), useLanguage());
  const leave = useAction(() => drillApi.leave(event.id));
  const end = useAction(() => drillApi.end(event.id));
  const isOffline = here?.state === 'offline';
  const title = t.drill.marked({ title: event.title });
  const sentence = isOffline ? t.drill.offlineUntil({ time }) : t.drill.runsUntil({ time });
  const hasNotified = useRef(false);
  useEffect(() => {
    if (isOffline && !hasNotified.current) notify(event.id, title, sentence, event.number);
    hasNotified.current ||= isOffline;
  });
  return (
    <section className={classes.outage} data-calm={!isOffline} aria-label={t.drill.title}>
      <IconPlugConnectedX size={16} stroke={1.5} aria-hidden />
      <RecordLink record={event}>{title}</RecordLink>
      <span style={{ flex: 1 }}>
        {sentence} {here?.state === 'returned' && t.drill.returned({ reason: here.status })}
      </span>
      {isOffline && (
        <Button size="compact-xs" variant="default" loading={leave.isPending} onClick={leave.run}>
          {t.drill.leave}
        </Button>
      )}
      {mayEnd && (
        <Button size="compact-xs" variant="default" loading={end.isPending} onClick={end.run}>
          {t.drill.end}
        </Button>
      )}
    </section>
  );
}
