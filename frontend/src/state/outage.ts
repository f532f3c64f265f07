import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { formatClockTime, parseInstant } from '@/lib/time';
import { wallClock } from '@/lib/zone';
import { useNow } from './clock';
import { useLanguage, useText } from './language';

/** Says why and since when this device has had no working leader. Returns undefined if it has one, and while that is unknown. */
export function useOutageSentence(): string | undefined {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  const outage = useQuery(queries.sync()).data?.outage;
  if (outage === undefined) return undefined;
  return t.frame.outage.cause[outage.cause]({ time: formatClockTime(new Date(outage.since), now, language) });
}

/**
 * Returns a function that rewrites the start of an outage or a pause, in a message about the sync status, in the system's time format.
 * The program does not know that format, and writes 24-hour times.
 */
export function useLocalisedSyncTime(): (message: string) => string {
  const language = useLanguage();
  const now = useNow();
  const status = useQuery(queries.sync()).data;
  const outage = useOutageSentence();
  const since = parseInstant(status?.since);
  return (message) => {
    if (status?.outage !== undefined && outage !== undefined && message.includes(status.outage.sentence))
      return message.replace(status.outage.sentence, outage);
    if (since === null || message !== status?.sentence) return message;
    return message.replace(wallClock(since).toISOString().slice(11, 16), formatClockTime(since, now, language));
  };
}

/** Reports whether this device is known to have no working leader. */
export function useIsOutage(): boolean {
  return useQuery({ ...queries.sync(), select: (status) => status.outage !== undefined }).data === true;
}
