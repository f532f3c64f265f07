import type { PhoneFormField } from '@/bridge/api.gen';
import { fieldLabel } from '@/lib/i18n';
import { useLanguage, useText } from '@/state/language';
import { enqueue } from '../../outbox';
import { Section } from '../../ui/layout';
import { Form } from './Form';
import { FormInput } from './FormInput';
import { optionsOf, parseInput } from './formValues';
import { isIncomplete, type JobProps, seenIn, subjectOf } from './job';
import { useDraftForm } from './useDraftForm';
import { useFormFields } from './useJobs';

/** Asks for the values that the configuration requires and that a job lacks. */
export function Incomplete({ job }: JobProps) {
  const t = useText();
  const definitions = useFormFields(job.kind);
  if (!isIncomplete(job)) return null;
  return (
    <Section title={t.pendingEdits.incompleteTitle}>
      {job.incomplete?.map(({ name, editable }) => {
        const field = definitions[name];
        return editable && field ? (
          <MissingValue key={`${job.id}/${name}`} job={job} field={field} />
        ) : (
          <p key={name}>{t.phoneJobs.desktopOnly({ field: fieldLabel(t, field?.label ?? name) })}</p>
        );
      })}
      {job.openQuestions && <p>{t.pendingEdits.openQuestions({ questions: job.openQuestions.join(', ') })}</p>}
    </Section>
  );
}

function MissingValue({ job, field }: JobProps & { field: PhoneFormField }) {
  const t = useText();
  const form = useDraftForm(`${job.id}/missing-${field.name}`, seenIn(job, field.name));
  const text = form.texts[field.name] ?? '';
  const value = parseInput(field, text, useLanguage());
  const displayOf = (typed: string) => optionsOf(t, field)?.find((option) => option.value === typed)?.label ?? typed;
  const save = () =>
    enqueue('set', {
      record: job.id,
      input: { field: field.name, value, saw: form.baseline, currency: job.currency },
      label: (t) => fieldLabel(t, field.label),
      subject: subjectOf(job),
      text: displayOf(text),
      drafts: form.keys,
    });
  return (
    <Form disabled={value === null} submit={save}>
      <FormInput
        field={{ ...field, required: true }}
        currency={job.currency}
        value={text}
        setValue={(typed) => form.setText(field.name, typed, { display: displayOf(typed) })}
      />
    </Form>
  );
}
