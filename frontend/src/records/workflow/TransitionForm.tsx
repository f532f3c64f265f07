import { Alert } from '@mantine/core';
import { useState } from 'react';
import type { RecordView, Transition } from '@/bridge/api.gen';
import { withoutPictures } from '@/lib/pictures';
import type { Values } from '@/bridge/types';
import { isTicketKind } from '@/bridge/ticketKinds';
import { isValues, useDraft } from '@/state/drafts';
import type { RecordEdits } from '@/state/edits';
import { useText } from '@/state/language';
import { useMeta } from '@/state/metadata';
import { rawText } from '@/state/mutations';
import { FormDialog, useForm } from '@/ui/Form';
import { isFieldApplicable } from '@/state/fieldConditions';
import { FieldInput } from '../fields/FieldInput';
import { resolveFieldSpec } from '../fields/spec';
import { CategoryWarning } from '../restriction/CategoryWarning';
import { restrictingCategory, useCategoryTeam } from '../restriction/restriction';
import { useUnreadWarning } from '../unread/useUnreadWarning';
import { type Successor, SuccessorChoice } from '../uses/SuccessorChoice';
import { withSuccessors } from '../uses/withSuccessors';
import { LinkedIncidentsNotice } from './LinkedIncidentsNotice';

const resolutionField = 'resolution_text';

/** Returns the form's initial values: the record's unexpired value, or else the field's default. A switch defaults to false. */
function initialValues(record: RecordView, { required, offered = [], expired = [] }: Transition): Values {
  return Object.fromEntries(
    [...required, ...offered].map(({ name, type, default: fallback = type === 'flag' ? false : null }) => {
      const current = record.fields.find((field) => field.name === name)?.value ?? null;
      return [name, current === null || current === '' || expired.includes(name) ? fallback : current];
    }),
  );
}

/** Reports whether a transition needs a dialog, because it requires fields, has a warning, leaves tasks open or retires the record. */
export const needsTransitionForm = (next: Transition): boolean =>
  (next.required ?? []).length > 0 || (next.tasks ?? 0) > 0 || next.retires === true || next.warning !== undefined;

interface TransitionFormProps {
  record: RecordView;
  /** the state that the user currently sees */
  from: string;
  next: Transition;
  edits: Pick<RecordEdits, 'save'>;
  /** a reply that is sent with the transition; it is suggested as the resolution */
  reply?: string;
  close: () => void;
}

/**
 * Asks for a transition's required and optional fields, then performs it. It warns about open tasks and a category that restricts the
 * ticket, and explains any effect on linked incidents. The draft survives closing the dialog.
 */
export function TransitionForm({ record, from, next, edits, reply = '', close }: TransitionFormProps) {
  const t = useText();
  const meta = useMeta();
  const initial = initialValues(record, next);
  // The reply is kept, because the composer is emptied once it has been sent.
  const [suggested] = useState(
    resolutionField in initial && rawText(initial[resolutionField]) === '' ? withoutPictures(reply) : '',
  );
  const [stored, setValues, dropDraft] = useDraft<Values>(`${record.id}/to-${next.to}`, initial, isValues);
  const [hasEditedResolution, setEditedResolution] = useState(false);
  const [successor, setSuccessor] = useState<Successor>(null);
  const [included, setIncluded] = useState(next.frees?.solved.map(({ incident }) => incident.id));
  const showsSuggestion = suggested !== '' && !hasEditedResolution && rawText(stored[resolutionField]) === '';
  const values = showsSuggestion ? { ...stored, [resolutionField]: suggested } : stored;
  const categoryTeam = useCategoryTeam(record.kind, restrictingCategory(record, rawText(values['category'])));
  const recordValues = Object.fromEntries(record.fields.map(({ name, value }) => [name, value]));
  const hidden = (next.offered ?? []).filter(
    (field) => !isFieldApplicable(field.shownWhen, { ...recordValues, ...values }),
  );
  const specs = [
    ...next.required.map((field) => ({ ...field, required: true })),
    ...(next.offered ?? []).filter((field) => !hidden.includes(field)),
  ].map((field) => resolveFieldSpec(t, meta, record.kind, field));
  const missing = specs.filter(({ name, required }) => required && rawText(values[name]) === '');
  const unread = useUnreadWarning(record.id);
  const form = useForm(async () => {
    if (missing.length > 0 || unread.interrupt()) return;
    const filledValues = Object.fromEntries(
      Object.entries(values).filter(
        ([name, value]) => (value ?? '') !== '' && !hidden.some((field) => field.name === name),
      ),
    );
    const includes = included === undefined ? {} : { includes: included };
    const changes = withSuccessors([{ op: 'transition', to: next.to, from, with: filledValues, ...includes }], {
      [record.id]: successor,
    });
    // Undo would neither lift a restriction nor take work back from a successor.
    const isSaved = await edits.save('transition', changes, {
      final: categoryTeam !== undefined || successor !== null,
    });
    if (!isSaved) return;
    dropDraft();
    close();
  });
  return (
    <FormDialog
      form={form}
      onClose={close}
      title={t.ticket.transitionTitle({ status: t.term(next.label) })}
      noValidate
      submitLabel={t.term(next.label)}
      onBack={close}
    >
      {next.warning !== undefined && (
        <Alert variant="light" color="yellow">
          {next.warning}
        </Alert>
      )}
      {(next.tasks ?? 0) > 0 && (
        <Alert variant="light" color="yellow" title={t.tasks.stillOpen({ count: next.tasks ?? 0 })}>
          {t.tasks.stillOpenHint}
        </Alert>
      )}
      {specs.map((spec) => (
        <FieldInput
          key={spec.name}
          spec={spec}
          value={values[spec.name] ?? null}
          onChange={(value) => {
            if (spec.name === resolutionField) setEditedResolution(true);
            setValues({ ...stored, [spec.name]: value });
          }}
          onLeftOpen={() => {
            setValues({ ...stored, [spec.name]: null });
          }}
          error={form.tried && missing.includes(spec) ? t.newTicket.missing({ label: spec.label }) : undefined}
          minRows={3}
        />
      ))}
      {showsSuggestion && <p className="muted">{t.ticket.resolutionFromReply}</p>}
      {isTicketKind(record.kind) && specs.some(({ name }) => name === 'hold_reason') && (
        <p className="muted">
          {t.ticket.holdReasonHidden} {t.ticket.holdEnds}
        </p>
      )}
      {next.retires === true && (
        <section>
          <strong>{t.uses.title}</strong>
          <SuccessorChoice record={record} byStatus value={successor} onChange={setSuccessor} />
        </section>
      )}
      {unread.warning}
      <CategoryWarning team={categoryTeam} />
      {next.frees !== undefined && (
        <LinkedIncidentsNotice effect={next.frees} values={values} included={included ?? []} onChange={setIncluded} />
      )}
    </FormDialog>
  );
}
