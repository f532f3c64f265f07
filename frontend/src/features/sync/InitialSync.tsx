import { Progress } from '@mantine/core';
import type { InitialSyncProgress as Arrival } from '@/bridge/api.gen';
import { formatDuration } from '@/lib/time';
import { useText } from '@/state/language';
import classes from './sync.module.css';

/** Shows the progress of this device's initial sync. */
export function InitialSync({ progress: arrival }: { progress: Arrival }) {
  const t = useText();
  const hasAllRecords = arrival.records >= arrival.of;
  const rate =
    arrival.secondsLeft > 0
      ? ` · ${t.sync.downloadRate({ perSecond: arrival.perSecond, duration: formatDuration(t, arrival.secondsLeft) })}`
      : '';
  return (
    <div className={classes.arriving}>
      <Progress value={(100 * arrival.records) / arrival.of} aria-label={t.sync.initialSync} />
      <p>
        {hasAllRecords
          ? t.sync.historyDownloading
          : `${t.sync.downloaded({ count: arrival.records, total: arrival.of })}${rate}`}
      </p>
      {!hasAllRecords && <p className="muted">{t.sync.initialSyncHint}</p>}
    </div>
  );
}
