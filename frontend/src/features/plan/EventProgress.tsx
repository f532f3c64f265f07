import { Button, Group } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import type { EventView } from '@/bridge/api.gen';
import { continuityQueries } from '@/bridge/continuity';
import { formatClockTime } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useRecordEdits } from '@/state/edits';
import { useLanguage, useText } from '@/state/language';
import type { SectionProps } from '@/records/feature';
import { Html } from '@/records/Html';
import { Section } from '@/ui/page';
import { Loaded } from '@/ui/states';
import { DrillSection } from './DrillSection';
import { EventReview } from './EventReview';
import { GanttChart } from './GanttChart';
import { afterStart, EventClock } from './EventClock';
import { ServiceRecoveryTable } from './Objectives';
import classes from './plan.module.css';
import { StepBadges } from '@/entities/continuity/StepBadges';
import { StepCard } from './StepCard';
import { Timeline } from './Timeline';

/** A briefing of this many characters or more starts collapsed, so that it does not push the first step off the screen. */
const maxOpenBriefingLength = 400;

/**
 * Shows an exercise or a real emergency: the clock, briefing, Gantt chart of all steps, service recovery table and timeline. Choosing a
 * step opens its card for recording progress. The user's own steps appear while the event runs, and the review once it has ended.
 */
export function EventProgress({ record }: SectionProps) {
  const t = useText();
  const now = useNow();
  const query = useQuery(continuityQueries.event(record.id));
  const briefing = record.html['description'] ?? '';
  const [opened, setOpened] = useState('');
  return (
    <Loaded query={query}>
      {(event) => (
        <div>
          <EventClock event={event} />
          {briefing !== '' && (
            <details
              className={classes.briefing}
              open={event.ended === undefined && briefing.length < maxOpenBriefingLength}
            >
              <summary>{t.plans.briefing}</summary>
              <Html html={briefing} />
            </details>
          )}
          {event.ended === undefined ? (
            <MySteps id={record.id} event={event} />
          ) : (
            <EventReview id={record.id} event={event} />
          )}
          {event.drill !== undefined && <DrillSection drill={event.drill} event={event} />}
          <Section title={t.plans.steps}>
            <GanttChart
              schedule={event}
              now={event.ended === undefined ? (now.getTime() - Date.parse(event.start)) / 60_000 : undefined}
              renderBadges={(step) => <StepBadges step={step} />}
              renderDetails={(step) => step.key === opened && <StepCard event={record.id} step={step} />}
              onChoose={({ key }) => {
                setOpened(key === opened ? '' : key);
              }}
            />
          </Section>
          <ServiceRecoveryTable
            services={event.services}
            dataLost={event.dataLost}
            hasEnded={event.ended !== undefined}
          />
          <Timeline id={record.id} event={event} />
        </div>
      )}
    </Loaded>
  );
}

const maxCards = 3;

/**
 * Shows up to three recovery steps of an exercise or emergency for the user to act on: decisions with conflicting answers, then their own
 * or unassigned steps that are begun or ready. Once no step is open, a button moves the event to the status "validated".
 */
function MySteps({ id, event }: { id: string; event: EventView }) {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  const edits = useRecordEdits(event.records.find(({ status }) => status === 'active')?.id ?? id);
  // An unassigned step counts as everybody's.
  const myStepsWithStatus = (status: string) =>
    event.steps.filter((step) => step.standing === status && (step.mine || step.people.length === 0));
  const disputed = event.steps.filter((step) => step.given.length > 1);
  const currentSteps = [...disputed, ...myStepsWithStatus('begun'), ...myStepsWithStatus('ready')].slice(0, maxCards);
  const [next] = myStepsWithStatus('waiting').sort((a, b) => a.begin - b.begin);
  return (
    <Section title={t.plans.yours} action={<Link to="/continuity/contacts">{t.continuity.tabs.contacts}</Link>}>
      {currentSteps.map((step, i) => (
        <StepCard key={step.key} event={id} step={step} keyboard={i === 0} />
      ))}
      {event.open === 0 && (
        <Group gap="sm">
          {event.shortfall ?? t.plans.allDone}
          <Button
            onClick={() =>
              void edits.save('transition', [{ op: 'transition', from: 'active', to: 'validated', with: {} }])
            }
          >
            {t.plans.validate}
          </Button>
        </Group>
      )}
      {event.open > 0 && currentSteps.length === 0 && (
        <div>
          {t.plans.nothingYours}{' '}
          {next !== undefined &&
            t.plans.nextYours({
              title: next.title,
              time: formatClockTime(afterStart(event, next.begin), now, language),
            })}
        </div>
      )}
    </Section>
  );
}
