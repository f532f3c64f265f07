import { Box, Stack } from '@mantine/core';
import { useState } from 'react';
import { useParams } from 'wouter';
import { StepBadges } from '@/entities/continuity/StepBadges';
import { useText } from '@/state/language';
import { Card, Inline, RenderedText, Section, UnsentBadge } from '../../ui/layout';
import { LongList } from '../../ui/LongList';
import { Screen } from '../../ui/Screen';
import { EventSummary } from './ActiveEvents';
import { EntryForm } from './EntryForm';
import { Instructions } from './Instructions';
import { currentSteps, isOpen, type StepProgress } from './progress';
import { Timeline } from './Timeline';
import { type ShownEvent, useEvents } from './useEvents';

const maxCards = 3;

/** Shows an exercise or emergency in progress: the person's current steps, all steps, and the timeline. */
export function EventScreen() {
  const t = useText();
  const { id } = useParams<{ id: string }>();
  const event = useEvents().find(({ records }) => records.includes(id));
  if (event === undefined)
    return (
      <Screen title={t.phone.notOnPhone} back="/plans">
        <p>{t.phonePlans.notActive}</p>
      </Screen>
    );
  const current = currentSteps(event.steps).slice(0, maxCards);
  return (
    <Screen title={event.title} back="/plans">
      <div>
        <EventSummary event={event} />
        {event.briefing !== '' && (
          <details open={event.progress.length === 0}>
            <summary>{t.plans.briefing}</summary>
            <RenderedText html={event.briefing} />
          </details>
        )}
      </div>
      <Section title={t.plans.yours}>
        {current.length === 0 && <p>{event.steps.some(isOpen) ? t.plans.nothingYours : t.phonePlans.allDone}</p>}
        {current.map((step) => (
          <Card key={step.key}>
            <h3>
              {step.number}. {step.title}
            </h3>
            <StepStatus event={event} step={step} />
            <Instructions step={step} steps={event.steps} />
            <EntryForm event={event} step={step} />
          </Card>
        ))}
      </Section>
      <Section title={t.plans.steps}>
        <LongList items={event.steps}>{(step) => <StepRow key={step.key} event={event} step={step} />}</LongList>
      </Section>
      <Timeline event={event} />
    </Screen>
  );
}

interface StepProps {
  event: ShownEvent;
  step: StepProgress;
}

/** A step that expands to its instructions and buttons. */
function StepRow({ event, step }: StepProps) {
  const [isExpanded, setExpanded] = useState(false);
  return (
    <Box component="li" px="sm">
      <details onToggle={(toggle) => setExpanded(toggle.currentTarget.open)}>
        <summary>
          <b>
            {step.number}. {step.title}
          </b>
          <StepStatus event={event} step={step} />
        </summary>
        {isExpanded && (
          <Stack gap="xs" pb="sm">
            <Instructions step={step} steps={event.steps} />
            <EntryForm event={event} step={step} />
          </Stack>
        )}
      </details>
    </Box>
  );
}

/** Shows a step's status, the answers given, and who worked on it. */
const StepStatus = ({ event, step }: StepProps) => (
  <Inline>
    <StepBadges step={step} />
    <span className="muted">
      {[...step.given, ...new Set(step.entries.flatMap(({ by }) => by?.title ?? []))].join(' · ')}
    </span>
    {event.timeline.some((line) => line.step === step.number && event.unsent.has(line.id)) && <UnsentBadge />}
  </Inline>
);
