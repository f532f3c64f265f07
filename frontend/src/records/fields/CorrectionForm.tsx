import { Alert } from '@mantine/core';
import { useState } from 'react';
import type { CorrectableField, ParkedEdit } from '@/bridge/api.gen';
import type { Values } from '@/bridge/types';
import { isValues, useDraft } from '@/state/drafts';
import { useText } from '@/state/language';
import { useMeta } from '@/state/metadata';
import { rawText } from '@/state/mutations';
import { useSettlement } from '@/state/settlement';
import { FormDialog, useForm } from '@/ui/Form';
import { FieldInput } from './FieldInput';
import { ProposedValues } from './ProposedValues';
import { resolveFieldSpec } from './spec';
import { WaitingReplyInput } from './WaitingReplyInput';

/** A required switch that nobody has touched means no. */
const initialCorrections = (fields: readonly CorrectableField[]): Values =>
  Object.fromEntries(
    fields
      .filter((field) => field.type === 'flag' && field.required && field.default === undefined)
      .map(({ name }) => [name, false]),
  );

const noTexts: Values = {};

/** Lets the user correct and complete the values of a parked action, then applies it. The draft survives closing the dialog. */
export function CorrectionForm({ parked, close }: { parked: ParkedEdit; close: () => void }) {
  const t = useText();
  const meta = useMeta();
  const { settle } = useSettlement();
  const fields = parked.options?.form ?? [];
  const [values, setValues, dropDraft] = useDraft<Values>(
    `${parked.record.id}/apply-${parked.edit}`,
    initialCorrections(fields),
    isValues,
  );
  const [texts, setTexts, dropTexts] = useDraft<Values>(
    `${parked.record.id}/apply-${parked.edit}-replies`,
    noTexts,
    isValues,
  );
  const waiting = parked.options?.replies;
  const replies = waiting && Object.fromEntries(waiting.map(({ item, text }) => [item, rawText(texts[item] ?? text)]));
  const [refusal, setRefusal] = useState(parked.options?.refusal);
  const valueOf = (field: CorrectableField) => (field.name in values ? values[field.name] : field.default) ?? null;
  const missing = fields.filter((field) => field.required && rawText(valueOf(field)) === '');
  const form = useForm(async () => {
    if (missing.length > 0) return;
    const refusals = await settle([{ edit: parked.edit, choice: 'apply', values, ...(replies && { replies }) }]);
    setRefusal(refusals?.[0]);
    if (refusals === null || refusals[0] !== undefined) return;
    dropDraft();
    dropTexts();
    close();
  });
  return (
    <FormDialog
      form={form}
      onClose={close}
      title={t.conflicts.editAndApply}
      noValidate
      submitLabel={t.conflicts.apply}
      onBack={close}
    >
      <strong>{`${parked.record.number ?? ''} ${parked.record.title}`.trim()}</strong>
      <ProposedValues values={(parked.proposed ?? []).filter(({ field }) => field === 'status')} />
      {fields.map((field) => {
        const spec = resolveFieldSpec(t, meta, parked.options?.kind ?? '', field);
        return (
          <FieldInput
            key={field.name}
            spec={spec}
            value={valueOf(field)}
            display={field.name in values ? undefined : field.display}
            onChange={(value) => {
              setValues({ ...values, [field.name]: value });
            }}
            onLeftOpen={() => {
              setValues({ ...values, [field.name]: null });
            }}
            error={form.tried && missing.includes(field) ? t.newTicket.missing({ label: spec.label }) : undefined}
            minRows={3}
          />
        );
      })}
      {waiting?.map(({ item, text }) => (
        <WaitingReplyInput
          key={item}
          original={text}
          text={replies?.[item] ?? text}
          onChange={(edited) => {
            setTexts({ ...texts, [item]: edited });
          }}
        />
      ))}
      {refusal !== undefined && (
        <Alert variant="light" color="yellow">
          {refusal}
        </Alert>
      )}
    </FormDialog>
  );
}
