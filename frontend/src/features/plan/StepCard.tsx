import { Button, Group, Kbd, TextInput } from '@mantine/core';
import {
  IconArrowsExchange,
  IconCheck,
  IconCircle,
  IconClock,
  IconGitMerge,
  IconHourglass,
  IconMinus,
  IconProgress,
} from '@tabler/icons-react';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import type { CourseStep, NewTick } from '@/bridge/api.gen';
import { continuityApi, continuityQueries } from '@/bridge/continuity';
import { newId } from '@/lib/ids';
import { fromLocalInput, minutesText, toLocalInput } from '@/lib/time';
import { useDraftText } from '@/state/drafts';
import { useText } from '@/state/language';
import { useShortcuts } from '@/state/shortcuts';
import { toastError } from '@/state/toasts';
import { Reached } from '@/entities/continuity/ContactLine';
import { RefInput } from '@/records/fields/RefInput';
import { Html } from '@/records/Html';
import { Mark } from '@/ui/badges';
import { isRepeated } from '@/records/workflow/useTransitions';
import { isOpen } from './GanttChart';
import classes from './plan.module.css';

interface StepCardProps {
  event: string;
  step: CourseStep;
  /** b and d are its keys */
  keyboard?: boolean;
}

/** One step of an event: how it is done, whom to call, and the buttons that say how far it is. */
export function StepCard({ event, step, keyboard = false }: StepCardProps) {
  const t = useText();
  const client = useQueryClient();
  const note = useDraftText(`${event}/tick-${step.key.replace(/.*\//, '')}`, '');
  const [earlier, setEarlier] = useState<string | null>(null);
  const [who, setWho] = useState<{ id: string; title: string } | undefined>(step.people[0]);
  const ticking = useMutation({
    mutationFn: (tick: NewTick) => continuityApi.recordStep(event, tick),
    onSuccess: (view) => {
      note.set('');
      setEarlier(null);
      client.setQueryData(continuityQueries.event(event).queryKey, view);
    },
    onError: toastError,
  });
  const say = (what: NewTick['what'], answer = '') => {
    const typed = fromLocalInput(earlier ?? '');
    const at = typed === null ? {} : { at: typed.toISOString(), ...(who && { by: who.id }) };
    if (!ticking.isPending) ticking.mutate({ id: newId(), step: step.key, what, answer, text: note.text, ...at });
  };
  const action = (what: NewTick['what'], key = '', answer = '') => ({
    what,
    keys: keyboard ? key : '',
    label: answer || t.plans.actions[what],
    group: 'ticket' as const,
    run: () => {
      say(what, answer);
    },
  });
  const finishing =
    step.answers.length === 0 ? [action('done', 'd')] : step.answers.map((answer) => action('done', '', answer));
  const actions = [
    ...(isOpen(step) && !(step.standing === 'begun' && step.mine) ? [action('begun', 'b')] : []),
    ...(step.standing === 'done' ? [] : finishing),
    ...(isOpen(step) ? [action('skipped')] : []),
    ...(step.standing === 'ready' || step.standing === 'waiting' ? [] : [action('reopened')]),
  ];
  useShortcuts(actions.filter((one) => one.keys !== ''));
  return (
    <div className={classes.card} role="group" aria-label={step.title}>
      <h3>
        {step.number}. {step.title}
      </h3>
      <Group gap="xs">
        <StepMarks step={step} />
        <span className="muted">{minutesText(step.minutes)}</span>
      </Group>
      <Instructions step={step} />
      <Group gap="xs">
        {actions.map((one, i) => (
          <Button
            key={one.what + one.label}
            variant={i === 0 && isOpen(step) && one.label === t.plans.actions[one.what] ? 'filled' : 'default'}
            rightSection={one.keys !== '' && <Kbd aria-hidden>{one.keys}</Kbd>}
            onClick={(click) => {
              if (!isRepeated(click)) one.run();
            }}
          >
            {one.label}
          </Button>
        ))}
        {earlier === null ? (
          <Button
            variant="subtle"
            onClick={() => {
              setEarlier(toLocalInput(new Date()));
            }}
          >
            {t.plans.earlier}
          </Button>
        ) : (
          <TextInput
            type="datetime-local"
            aria-label={t.plans.when}
            value={earlier}
            onChange={(typed) => {
              setEarlier(typed.currentTarget.value);
            }}
          />
        )}
      </Group>
      {earlier !== null && (
        <RefInput
          target="person"
          label={t.plans.who}
          value={who?.id ?? null}
          display={who?.title ?? ''}
          onChange={(id, title) => {
            setWho(id === null ? undefined : { id, title });
          }}
        />
      )}
      <form
        onSubmit={(sent) => {
          sent.preventDefault();
          say('noted');
        }}
      >
        <Group gap="xs">
          <TextInput
            flex={1}
            aria-label={t.plans.note}
            placeholder={t.plans.note}
            value={note.text}
            onChange={(typed) => {
              note.set(typed.currentTarget.value);
            }}
          />
          <Button type="submit" variant="default" disabled={note.text.trim() === ''}>
            {t.plans.actions.noted}
          </Button>
        </Group>
      </form>
    </div>
  );
}

function Instructions({ step }: { step: CourseStep }) {
  const t = useText();
  const runbooks = useQuery({ ...continuityQueries.runbooks(), enabled: step.runbook !== '' }).data?.runbooks;
  const runbook = runbooks?.find(({ path }) => path === step.runbook);
  return (
    <>
      {step.html !== '' && <Html html={step.html} />}
      {runbook !== undefined && (
        <details>
          <summary>
            {t.fields.step_runbook}: {runbook.title}
          </summary>
          <Html html={runbook.html} />
        </details>
      )}
      {[...(step.role === undefined ? [] : [step.role]), ...step.contacts].map(
        ({ role, holder, deputy, hotline }, i) => (
          <div key={i} className="muted">
            {role.title}: <Reached reach={holder} /> {hotline} {deputy !== undefined && `· ${t.continuity.deputy}: `}
            <Reached reach={deputy} />
          </div>
        ),
      )}
    </>
  );
}

const looks = {
  waiting: { tone: 'idle', icon: IconHourglass },
  ready: { tone: 'accent', icon: IconCircle },
  begun: { tone: 'busy', icon: IconProgress },
  done: { tone: 'good', icon: IconCheck },
  left_out: { tone: 'idle', icon: IconMinus },
} as const;

/** How far a step is, and what is amiss with it. */
export function StepMarks({ step }: { step: CourseStep }) {
  const t = useText();
  return (
    <>
      <Mark {...looks[step.standing]} label={t.plans.standings[step.standing]} />
      {step.late > 0 && <Mark tone="bad" icon={IconClock} label={t.plans.lateBy(minutesText(step.late))} />}
      {step.toDeputy && <Mark tone="risk" icon={IconArrowsExchange} label={t.plans.toDeputy} wrap />}
      {step.given.length > 1 && <Mark tone="risk" icon={IconGitMerge} label={t.plans.disputed} wrap />}
    </>
  );
}
