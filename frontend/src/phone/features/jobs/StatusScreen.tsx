import { Button } from '@mantine/core';
import { Fragment, useState } from 'react';
import { useLocation } from 'wouter';
import type { PhoneFormField, PhoneJobTransition } from '@/bridge/api.gen';
import { fieldLabel, type Message } from '@/lib/i18n';
import { editMarkdown, unescapeMarkdown } from '@/lib/literalText';
import { isFieldApplicable } from '@/state/fieldConditions';
import { useLanguage, useText } from '@/state/language';
import { rawText } from '@/state/mutations';
import { enqueue } from '../../outbox';
import { Notice, Section } from '../../ui/layout';
import { Screen } from '../../ui/Screen';
import { Form } from './Form';
import { FormInput } from './FormInput';
import { optionsOf, parseInput } from './formValues';
import { type JobProps, seenIn, subjectOf } from './job';
import { JobFacts } from './JobFacts';
import { hasDraft, useDraftForm } from './useDraftForm';
import { useFormFields } from './useJobs';

const formKey = (job: string, { to }: PhoneJobTransition) => `${job}/to-${to}`;

/** Offers the transitions from the status that the phone shows, which may itself be unsent. */
export function StatusScreen({ job }: JobProps) {
  const t = useText();
  const offered = job.statuses.find(({ key }) => key === job.status)?.next ?? [];
  const [chosen, setChosen] = useState(offered.find((next) => hasDraft(formKey(job.id, next))));
  return (
    <Screen title={t.ticket.changeStatus} subject={subjectOf(job)} back={`/jobs/${job.id}`}>
      <b>{job.title}</b>
      <JobFacts job={job} />
      {offered.length === 0 && <p>{t.phoneJobs.noTransitions}</p>}
      {chosen === undefined ? (
        offered.map((next) => (
          <Fragment key={next.to}>
            <Button variant="default" disabled={next.refusal !== undefined} onClick={() => setChosen(next)}>
              {t.term(next.label)}
            </Button>
            {next.refusal !== undefined && <p className="muted">{next.refusal}</p>}
          </Fragment>
        ))
      ) : (
        <TransitionForm job={job} next={chosen} close={() => setChosen(undefined)} />
      )}
    </Screen>
  );
}

/** Asks for a transition's fields. Without any, it asks for confirmation, because the phone has no undo. */
function TransitionForm({ job: current, next, close }: JobProps & { next: PhoneJobTransition; close: () => void }) {
  const t = useText();
  const language = useLanguage();
  const [, navigate] = useLocation();
  // A sync must not change the form while it is open.
  const [job] = useState(current);
  const [definitions] = useState(useFormFields(job.kind));
  const { required = [], optional = [], tasks = 0 } = next;
  const names = [...required, ...optional];
  const inputs = names
    .flatMap((name) => definitions[name] ?? [])
    .map((field) => ({ ...field, required: field.required || required.includes(field.name) }));
  const form = useDraftForm(
    formKey(job.id, next),
    ['status', ...names].flatMap((name) => seenIn(job, name).seen),
  );
  const workDone = job.visit?.done ?? '';
  const suggestionFor = ({ name, type }: PhoneFormField) =>
    name === 'resolution_text' ? unescapeMarkdown(workDone) : type === 'ref' ? rawText(seenIn(job, name).value) : '';
  const textOf = (field: PhoneFormField) => form.texts[field.name] ?? suggestionFor(field);
  const valueOf = (field: PhoneFormField) =>
    field.name === 'resolution_text'
      ? editMarkdown(workDone, textOf(field).trim()) || null
      : parseInput(field, textOf(field), language);
  const values = Object.fromEntries(inputs.map((field) => [field.name, valueOf(field)]));
  const fields = inputs.filter((field) => required.includes(field.name) || isFieldApplicable(field.shownWhen, values));
  const displayOf = (field: PhoneFormField, text: string) =>
    optionsOf(t, field)?.find(({ value }) => value === text)?.label ?? text;
  const describe = (field: PhoneFormField) => `${fieldLabel(t, field.label)}: ${displayOf(field, textOf(field))}`;
  const title: Message = (t) =>
    t.ticket.moveTo({ status: t.term(job.statuses.find(({ key }) => key === next.to)?.label ?? next.to) });
  const save = async () => {
    const filled = fields.filter((field) => valueOf(field) !== null);
    const filledValues = Object.fromEntries(filled.map((field) => [field.name, valueOf(field)]));
    const isStored = await enqueue('transition', {
      record: job.id,
      input: {
        from: job.status ?? '',
        to: next.to,
        with: filledValues,
        seen: [...new Set(form.baseline)],
        currency: job.currency,
      },
      label: title,
      subject: subjectOf(job),
      text: filled.map(describe).join('\n'),
      drafts: form.keys,
    });
    if (isStored) navigate(`/jobs/${job.id}`, { replace: true });
  };
  const isIncomplete = fields.some(
    (field) => (field.required || textOf(field).trim() !== '') && valueOf(field) === null,
  );
  return (
    <Section title={title(t)}>
      {tasks > 0 && <Notice tone="risk">{t.ticket.openTaskCount({ count: tasks })}</Notice>}
      <Form
        submitLabel={t.ticket.changeStatus}
        disabled={isIncomplete}
        submit={save}
        cancelLabel={t.common.back}
        cancel={close}
      >
        {fields.map((field) => (
          <FormInput
            key={field.name}
            field={field}
            currency={job.currency}
            value={textOf(field)}
            setValue={(value) =>
              form.setText(field.name, value, { initial: suggestionFor(field), display: displayOf(field, value) })
            }
          />
        ))}
      </Form>
    </Section>
  );
}
