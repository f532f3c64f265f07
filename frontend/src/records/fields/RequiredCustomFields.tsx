import type { FieldValue, FormField } from '@/bridge/api.gen';
import type { Values } from '@/bridge/types';
import { useText } from '@/state/language';
import { useMeta } from '@/state/metadata';
import { rawText } from '@/state/mutations';
import { isCustomField } from '../form/formFields';
import { isFieldApplicable } from '@/state/fieldConditions';
import { FieldInput } from './FieldInput';
import { resolveFieldSpec } from './spec';

/**
 * Returns the custom fields that a new ticket with the given values requires, the values to send for them, and whether none is missing.
 * `form` holds the fields of the form for a new ticket.
 */
export function requiredCustomFields(form: readonly FormField[], given: Values) {
  const defaults = Object.fromEntries(form.map((field) => [field.name, field.default ?? null]));
  const fields = form.filter(
    (field) => isCustomField(field) && field.required && isFieldApplicable(field.shownWhen, { ...defaults, ...given }),
  );
  const values: Values = Object.fromEntries(
    fields.map(({ name, type }) => [name, given[name] ?? (type === 'flag' ? false : null)]),
  );
  return { fields, values, isComplete: fields.every(({ name }) => rawText(values[name]) !== '') };
}

interface RequiredCustomFieldsProps {
  kind: string;
  fields: readonly FormField[];
  values: Values;
  /** the titles of referenced records, by field */
  names?: Record<string, string> | undefined;
  /** marks the empty fields as errors */
  tried: boolean;
  onChange: (name: string, value: FieldValue, display?: string) => void;
}

/** The inputs for the result of `requiredCustomFields`. */
export function RequiredCustomFields({ kind, fields, values, names, tried, onChange }: RequiredCustomFieldsProps) {
  const t = useText();
  const meta = useMeta();
  return fields
    .map((field) => resolveFieldSpec(t, meta, kind, field))
    .map((spec) => (
      <FieldInput
        key={spec.name}
        spec={spec}
        value={values[spec.name] ?? null}
        display={names?.[spec.name]}
        onChange={(value, display) => {
          onChange(spec.name, value, display);
        }}
        error={tried && rawText(values[spec.name]) === '' ? t.newTicket.missing({ label: spec.label }) : undefined}
        minRows={3}
      />
    ));
}
