import type { Schedule } from '@/bridge/api.gen';
import { plusDays, startOfDay } from '@/lib/days';
import { instantOnClock, siteFormat, wallClock } from '@/lib/zone';
import { useNow } from '@/state/clock';
import { useLanguage } from '@/state/language';
import classes from './schedule.module.css';
import type { Span } from './timeline';
import { percent } from './Track';

/** How many hours of the clock lie between the marks of each span, and what a mark says. */
const marking: Record<Span, [number, Intl.DateTimeFormatOptions]> = {
  day: [2, { hourCycle: 'h23', hour: 'numeric', minute: '2-digit' }],
  week: [24, { weekday: 'short', day: 'numeric' }],
  month: [24, { day: 'numeric' }],
  quarter: [7 * 24, { day: 'numeric', month: 'short' }],
};

export const markMs = (span: Span): number => marking[span][0] * 3_600_000;

interface ScaleProps {
  span: Span;
  from: number;
  to: number;
  holidays: Schedule['holidays'];
}

/** The hours or days above a schedule, with the holidays and the present. */
export function Scale({ span, from, to, holidays }: ScaleProps) {
  const language = useLanguage();
  const now = useNow();
  const [hours, options] = marking[span];
  const format = siteFormat(language, options);
  const shareOf = (at: Date) => (at.getTime() - from) / (to - from);
  const marks: Date[] = [];
  for (
    const wall = wallClock(new Date(from));
    shareOf(instantOnClock(wall)) < 0.98;
    wall.setUTCHours(wall.getUTCHours() + hours)
  )
    marks.push(instantOnClock(wall));
  return (
    <div className={classes.head} aria-hidden>
      <div className={classes.track}>
        {holidays.map(({ day, name }) => (
          <div
            key={day}
            className={classes.period}
            data-shade="holiday"
            title={name}
            style={{
              left: percent(shareOf(startOfDay(day))),
              right: percent(1 - shareOf(startOfDay(plusDays(day, 1)))),
            }}
          />
        ))}
        {marks.map((at) => (
          <span
            key={at.getTime()}
            data-weekend={hours === 24 && wallClock(at).getUTCDay() % 6 === 0}
            style={{ left: percent(shareOf(at)) }}
          >
            {format.format(at)}
          </span>
        ))}
        <div className={classes.now} style={{ left: percent(shareOf(now)) }} />
      </div>
    </div>
  );
}
