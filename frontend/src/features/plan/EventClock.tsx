import { IconMinus, IconUrgent } from '@tabler/icons-react';
import { useEffect, useState } from 'react';
import type { EventView } from '@/bridge/api.gen';
import { clockTime, minutesText } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { Figures } from '@/entities/reports/MetricSummary';
import { Mark } from '@/ui/badges';
import { isOpen } from './GanttChart';
import { objectiveFigure } from './Objectives';
import classes from './plan.module.css';

/** The instant that lies some minutes after the start of an event. */
export const afterStart = ({ start }: EventView, minutes: number): Date =>
  new Date(Date.parse(start) + minutes * 60_000);

/** To be read from across the room: how long it has taken, how long it will, who is late and who is free. */
export function EventClock({ event }: { event: EventView }) {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  const runs = event.ended === undefined;
  const late = event.steps
    .filter((step) => step.late > 0 && isOpen(step))
    .map((step) => `${step.people[0]?.title ?? t.plans.nobody} (${step.title}, ${minutesText(step.late)})`);
  const time = (minutes: number) => clockTime(afterStart(event, minutes), now, language);
  if (event.records.every(({ status }) => status === 'cancelled'))
    return (
      <div className={classes.clock}>
        <Mark tone="idle" icon={IconMinus} label={t.plans.calledOff} filled />
      </div>
    );
  return (
    <section className={classes.clock} aria-label={t.plans.clock}>
      <Mark
        tone={event.real ? 'bad' : 'busy'}
        icon={IconUrgent}
        label={event.real ? t.continuity.real : t.continuity.exercise}
        filled
      />
      <Figures
        figures={[
          ...(runs
            ? [{ label: t.plans.elapsed, value: <Elapsed since={Date.parse(event.start)} />, hint: time(0) }]
            : []),
          {
            label: runs ? t.plans.forecast : t.plans.backAfter,
            value: minutesText(event.recovery),
            hint: time(event.recovery),
          },
          objectiveFigure(t, event),
          ...(event.dataLost === undefined ? [] : [{ label: t.plans.dataLost, value: minutesText(event.dataLost) }]),
        ]}
      />
      {runs && (
        <div>
          <span className="muted">{t.plans.late}:</span> {late.join(', ') || t.plans.nobody}
        </div>
      )}
      {runs && (
        <div>
          <span className="muted">{t.plans.free}:</span>{' '}
          {event.free.map((one) => one.title).join(', ') || t.plans.nobody}
        </div>
      )}
    </section>
  );
}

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
  const sixtieths = (figure: number) => String(Math.floor(figure) % 60).padStart(2, '0');
  return (
    <span role="timer">{[Math.floor(seconds / 3600), sixtieths(seconds / 60), sixtieths(seconds)].join(':')}</span>
  );
}
