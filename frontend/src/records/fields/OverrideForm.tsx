import { useState } from 'react';
import type { FieldValue, FieldView, RecordView } from '@/bridge/api.gen';
import type { RecordEdits } from '@/state/edits';
import { useText } from '@/state/language';
import { useMeta } from '@/state/metadata';
import { FormDialog, useForm } from '@/ui/Form';
import { FieldInput } from './FieldInput';
import { resolveFieldSpec } from './spec';

interface OverrideFormProps {
  title: string;
  /** the action name recorded in the history */
  action: string;
  record: RecordView;
  edits: RecordEdits;
  shown: FieldView;
  reason: FieldView;
  close: () => void;
}

/**
 * A dialog that overrides the derived field `shown` and stores a required justification in the field `reason`. Both
 * are saved as one edit, which the history records under the name `action`.
 */
export function OverrideForm({ title, action, record, edits, shown, reason, close }: OverrideFormProps) {
  const t = useText();
  const meta = useMeta();
  const [chosen, setChosen] = useState<FieldValue>(shown.value);
  const [reasonText, setReasonText] = useState<FieldValue>(reason.value);
  const specs = [shown, reason].map((field) => ({ ...resolveFieldSpec(t, meta, record.kind, field), required: true }));
  const values = [chosen, reasonText];
  const isBlank = (value: FieldValue | undefined) => typeof value !== 'string' || value.trim() === '';
  const form = useForm(async () => {
    if (values.some(isBlank)) return;
    const stored = await edits.save(action, [
      { op: 'set', field: shown.name, value: chosen, seen: shown.seen },
      { op: 'set', field: reason.name, value: reasonText, seen: reason.seen },
    ]);
    if (stored) close();
  });
  return (
    <FormDialog form={form} onClose={close} title={title} noValidate submitLabel={title} onBack={close}>
      {specs.map((spec, i) => (
        <FieldInput
          key={spec.name}
          spec={spec}
          value={values[i] ?? null}
          onChange={i === 0 ? setChosen : setReasonText}
          error={form.tried && isBlank(values[i]) ? t.newTicket.missing({ label: spec.label }) : undefined}
        />
      ))}
    </FormDialog>
  );
}
