import type { Schedule } from '@/bridge/api.gen';
import { plusDays, startOfDay } from '@/lib/days';
import { instantOnClock, siteFormat, wallClock } from '@/lib/zone';
import { useNow } from '@/state/clock';
import { useLanguage } from '@/state/language';
import classes from './schedule.module.css';
import type { Span } from './timeline';
import { percent } from './Track';

/** For each span, the wall-clock hours between two ticks and the format of a tick's label. */
const tickSettings: Record<Span, [number, Intl.DateTimeFormatOptions]> = {
  day: [2, { hour: 'numeric', minute: '2-digit' }],
  week: [24, { weekday: 'short', day: 'numeric' }],
  month: [24, { day: 'numeric' }],
  quarter: [7 * 24, { day: 'numeric', month: 'short' }],
};

export const tickIntervalMs = (span: Span): number => tickSettings[span][0] * 3_600_000;

interface TimeAxisProps {
  span: Span;
  from: number;
  to: number;
  holidays: Schedule['holidays'];
}

/** The time axis above the schedule, with holidays and a marker for the current time. */
export function TimeAxis({ span, from, to, holidays }: TimeAxisProps) {
  const language = useLanguage();
  const now = useNow();
  const [hours, options] = tickSettings[span];
  const format = siteFormat(language, options);
  const fractionAt = (at: Date) => (at.getTime() - from) / (to - from);
  const ticks: Date[] = [];
  for (
    const wall = wallClock(new Date(from));
    fractionAt(instantOnClock(wall)) < 0.98;
    wall.setUTCHours(wall.getUTCHours() + hours)
  )
    ticks.push(instantOnClock(wall));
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
              left: percent(fractionAt(startOfDay(day))),
              right: percent(1 - fractionAt(startOfDay(plusDays(day, 1)))),
            }}
          />
        ))}
        {ticks.map((at) => (
          <span
            key={at.getTime()}
            data-weekend={hours === 24 && wallClock(at).getUTCDay() % 6 === 0}
            style={{ left: percent(fractionAt(at)) }}
          >
            {format.format(at)}
          </span>
        ))}
        <div className={classes.now} style={{ left: percent(fractionAt(now)) }} />
      </div>
    </div>
  );
}
