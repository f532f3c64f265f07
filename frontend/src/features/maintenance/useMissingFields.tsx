import type { FieldView } from '@/bridge/api.gen';
import type { SectionProps } from '@/records/feature';
import { FieldInput } from '@/records/fields/FieldInput';
import { resolveFieldSpec } from '@/records/fields/spec';
import { isValues, useDraft } from '@/state/drafts';
import { useText } from '@/state/language';
import { useMeta } from '@/state/metadata';
import { mutationsFor, rawText } from '@/state/mutations';

/** Asks, within the inspection form, for the required fields that an inspection lacks. */
export function useMissingFields({ record, edits }: SectionProps) {
  const t = useText();
  const meta = useMeta();
  const [values, setValues, dropDraft] = useDraft(`inspection-fields-${record.id}`, {}, isValues);
  const fields = record.fields.filter(({ name }) => record.incomplete?.includes(name) === true);
  // A switch that was left alone says no.
  const valueOf = ({ name, type }: FieldView) => values[name] ?? (type === 'flag' ? false : null);
  const isEmpty = (field: FieldView) => rawText(valueOf(field)).trim() === '';
  return {
    inputs: (tried: boolean) =>
      fields.map((field) => (
        <FieldInput
          key={field.name}
          spec={resolveFieldSpec(t, meta, record.kind, { ...field, required: true })}
          value={valueOf(field)}
          display={rawText(values[`${field.name}-display`])}
          error={tried && isEmpty(field) ? t.maintenance.unanswered : undefined}
          onChange={(value, display = '') =>
            setValues({ ...values, [field.name]: value, [`${field.name}-display`]: display })
          }
        />
      )),
    /** Saves the values, and reports whether all were given and saved. */
    async save(): Promise<boolean> {
      if (fields.some(isEmpty)) return false;
      const changes = fields.flatMap((field) => mutationsFor(field, field, valueOf(field)));
      const isSaved = changes.length === 0 || (await edits.save('edit', changes, { final: true }));
      if (isSaved) dropDraft();
      return isSaved;
    },
  };
}
