import { exactTime, parseInstant, relativeTime } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage } from '@/state/language';

interface AgoProps {
  at: string | null | undefined;
  className?: string;
  /** with the hour also where it is long ago, as for what people said one after the other */
  timed?: boolean;
}

/** A time relative to now, or its date where it is further away; the exact one on hover. */
export function Ago({ at, className, timed = false }: AgoProps) {
  const language = useLanguage();
  const now = useNow();
  const instant = parseInstant(at);
  if (instant === null) return null;
  return (
    <time className={`num ${className ?? ''}`} dateTime={instant.toISOString()} title={exactTime(instant, language)}>
      {relativeTime(instant, now, language, timed)}
    </time>
  );
}
