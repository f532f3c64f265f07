import { IconAlertTriangle, IconMinus, IconUrgent } from '@tabler/icons-react';
import { useEffect, useState } from 'react';
import type { EventView } from '@/bridge/api.gen';
import { formatClockTime, formatDurationMinutes } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { MetricSummary } from '@/entities/reports/MetricSummary';
import { ToneBadge } from '@/ui/badges';
import { isOpen } from './GanttChart';
import { rtoMetric } from './Objectives';
import classes from './plan.module.css';

/** Returns the instant that is the given number of minutes after the event's start. */
export const afterStart = ({ start }: EventView, minutes: number): Date =>
  new Date(Date.parse(start) + minutes * 60_000);

/**
 * A large status display for an exercise or real emergency: the recovery time against the RTO and any data loss, and while it runs, the
 * elapsed time and who is late or free. A cancelled event shows only a badge.
 */
export function EventClock({ event }: { event: EventView }) {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  const isRunning = event.ended === undefined;
  const isUnproven = !isRunning && event.shortfall !== undefined;
  const late = event.steps
    .filter((step) => step.late > 0 && isOpen(step))
    .map(
      (step) => `${step.people[0]?.title ?? t.plans.nobody} (${step.title}, ${formatDurationMinutes(t, step.late)})`,
    );
  const time = (minutes: number) => formatClockTime(afterStart(event, minutes), now, language);
  if (event.records.every(({ status }) => status === 'cancelled'))
    return (
      <div className={classes.clock}>
        <ToneBadge tone="idle" icon={IconMinus} label={t.plans.cancelled} filled />
      </div>
    );
  return (
    <section className={classes.clock} aria-label={t.plans.clock}>
      <ToneBadge
        tone={event.real ? 'bad' : 'busy'}
        icon={IconUrgent}
        label={event.real ? t.continuity.real : t.continuity.exercise}
        filled
      />
      <MetricSummary
        metrics={[
          ...(isRunning
            ? [{ label: t.plans.elapsed, value: <Elapsed since={Date.parse(event.start)} />, hint: time(0) }]
            : []),
          {
            label: isRunning ? t.plans.forecast : t.plans.recoveryTime,
            ...(isUnproven
              ? { value: '–' }
              : { value: formatDurationMinutes(t, event.recovery), hint: time(event.recovery) }),
          },
          rtoMetric(t, event, isUnproven),
          ...(event.dataLost === undefined
            ? []
            : [{ label: t.plans.dataLost, value: formatDurationMinutes(t, event.dataLost) }]),
        ]}
      />
      {isUnproven && <ToneBadge tone="bad" icon={IconAlertTriangle} label={event.shortfall ?? ''} wrap />}
      {isRunning && (
        <div>
          <span className="muted">{t.plans.late}:</span> {late.join(', ') || t.plans.nobody}
        </div>
      )}
      {isRunning && (
        <div>
          <span className="muted">{t.plans.available}:</span>{' '}
          {event.free.map((person) => person.title).join(', ') || t.plans.nobody}
        </div>
      )}
    </section>
  );
}

/** Shows the time since `since` (epoch milliseconds) as h:mm:ss, updated every second. */
function Elapsed({ since }: { since: number }) {
  const [now, setNow] = useState(Date.now);
  useEffect(() => {
    const timer = setInterval(() => {
      setNow(Date.now());
    }, 1000);
    return () => {
      clearInterval(timer);
    };
  }, []);
  const seconds = Math.max(0, Math.floor((now - since) / 1000));
  const twoDigits = (value: number) => String(Math.floor(value) % 60).padStart(2, '0');
  return (
    <span role="timer">{[Math.floor(seconds / 3600), twoDigits(seconds / 60), twoDigits(seconds)].join(':')}</span>
  );
}
