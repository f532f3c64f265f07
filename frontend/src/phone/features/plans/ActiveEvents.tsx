import { IconUrgent } from '@tabler/icons-react';
import { formatClockTime } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { ToneBadge } from '@/ui/badges';
import { useDataset } from '../../datasets';
import { Inline, Row, Rows, Section, UnsentBadge } from '../../ui/layout';
import { currentSteps, isOpen } from './progress';
import { type ShownEvent, useEvents } from './useEvents';

/** Lists the events in progress with the person's first current step. Renders nothing if there are none. */
export function ActiveEvents() {
  const t = useText();
  const events = useEvents();
  const omitted = useDataset('events')?.omitted ?? 0;
  if (events.length === 0) return null;
  return (
    <Section title={t.continuity.running}>
      <Rows>
        {events.map((event) => {
          const [step] = currentSteps(event.steps);
          return (
            <Row key={event.id} href={`/plans/events/${event.id}`} title={event.title}>
              <EventSummary event={event} />
              {step !== undefined && t.continuity.yourStep({ titles: step.title })}
            </Row>
          );
        })}
      </Rows>
      {omitted > 0 && <p className="muted">{t.phonePlans.eventsOmitted({ count: omitted })}</p>}
    </Section>
  );
}

/** Says whether an event is real, when it was activated, and how many of its steps are open. */
export function EventSummary({ event: { real, declared, steps, timeline, unsent } }: { event: ShownEvent }) {
  const t = useText();
  const time = formatClockTime(new Date(declared), useNow(), useLanguage());
  return (
    <Inline>
      <ToneBadge
        tone={real ? 'bad' : 'busy'}
        icon={IconUrgent}
        label={real ? t.continuity.real : t.continuity.exercise}
        filled
      />
      <span className="muted">{t.continuity.since({ time })}</span>
      <span className="muted">
        {t.phonePlans.openSteps({ open: steps.filter(isOpen).length, total: steps.length })}
      </span>
      {timeline.some(({ id }) => unsent.has(id)) && <UnsentBadge />}
    </Inline>
  );
}
