import { Button, Group } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import type { EventView } from '@/bridge/api.gen';
import { continuityQueries } from '@/bridge/continuity';
import { clockTime } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useRecordEdits } from '@/state/edits';
import { useLanguage, useText } from '@/state/language';
import type { SectionProps } from '@/records/feature';
import { Html } from '@/records/Html';
import { Section } from '@/ui/page';
import { Loaded } from '@/ui/states';
import { Afterwards } from './EventReview';
import { Chart } from './GanttChart';
import { afterStart, EventClock } from './EventClock';
import { ServicesBack } from './Objectives';
import classes from './plan.module.css';
import { StepCard, StepMarks } from './StepCard';
import { Timeline } from './Timeline';

/** What a plan says of itself is folded where it would push the first step off the screen. */
const briefingOpenMax = 400;

/** An exercise or an emergency: the clock, this person's step, all steps, and what happened. */
export function EventCourse({ record }: SectionProps) {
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
            <details className={classes.briefing} open={event.ended === undefined && briefing.length < briefingOpenMax}>
              <summary>{t.plans.briefing}</summary>
              <Html html={briefing} />
            </details>
          )}
          {event.ended === undefined ? (
            <Yours id={record.id} event={event} />
          ) : (
            <Afterwards id={record.id} event={event} />
          )}
          <Section title={t.plans.steps}>
            <Chart
              course={event}
              now={event.ended === undefined ? (now.getTime() - Date.parse(event.start)) / 60_000 : undefined}
              marks={(step) => <StepMarks step={step} />}
              below={(step) => step.key === opened && <StepCard event={record.id} step={step} />}
              onChoose={({ key }) => {
                setOpened(key === opened ? '' : key);
              }}
            />
          </Section>
          <ServicesBack services={event.services} dataLost={event.dataLost} />
          <Timeline id={record.id} event={event} />
        </div>
      )}
    </Loaded>
  );
}

const cardsMax = 3;

function Yours({ id, event }: { id: string; event: EventView }) {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  const edits = useRecordEdits(event.records.find(({ status }) => status === 'active')?.id ?? id);
  // A step that nobody has is everybody's.
  const own = (standing: string) =>
    event.steps.filter((step) => step.standing === standing && (step.mine || step.people.length === 0));
  const disputed = event.steps.filter((step) => step.given.length > 1);
  const inHand = [...disputed, ...own('begun'), ...own('ready')].slice(0, cardsMax);
  const [next] = own('waiting').sort((a, b) => a.begin - b.begin);
  return (
    <Section title={t.plans.yours} action={<Link to="/continuity/contacts">{t.continuity.ways.contacts}</Link>}>
      {inHand.map((step, i) => (
        <StepCard key={step.key} event={id} step={step} keyboard={i === 0} />
      ))}
      {event.open === 0 && (
        <Group gap="sm">
          {t.plans.allDone}
          <Button
            onClick={() =>
              void edits.save('transition', [{ op: 'transition', from: 'active', to: 'validated', with: {} }])
            }
          >
            {t.plans.validate}
          </Button>
        </Group>
      )}
      {event.open > 0 && inHand.length === 0 && (
        <div>
          {t.plans.nothingYours}{' '}
          {next !== undefined && t.plans.nextYours(next.title, clockTime(afterStart(event, next.begin), now, language))}
        </div>
      )}
    </Section>
  );
}
