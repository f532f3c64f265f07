// Each of about a hundred rows has two selects, which only the native element renders quickly enough.
// oxlint-disable-next-line no-restricted-imports
import { Button, Group, NativeSelect } from '@mantine/core';
import { useState } from 'react';
import { fieldLabel } from '@/lib/i18n';
import { FieldConflict } from '@/records/fields/ConflictCard';
import { DraftHint } from '@/records/fields/DraftHint';
import { useFieldEdit } from '@/records/fields/useFieldEdit';
import { useText } from '@/state/language';
import { choicesOf, useMeta } from '@/state/metadata';
import { rawText } from '@/state/mutations';
import { LiteralTextarea } from '@/ui/LiteralTextarea';
import type { SoaEditing } from './useSoaEdits';

interface InputProps {
  editing: SoaEditing;
  name: string;
  /** the entry's number; an input that has one hides its label, because its column has a heading */
  number?: string;
  placeholder: string;
}

/** A choice of an entry, which is saved as soon as it is picked. A disabled one shows no value. */
export function SoaChoice({
  editing,
  name,
  number = '',
  placeholder,
  disabled = false,
}: InputProps & { disabled?: boolean }) {
  const t = useText();
  const field = editing.field(name);
  const choices = choicesOf(useMeta(), 'soa_entry', name).map(({ key, label }) => ({
    value: key,
    label: t.term(label),
  }));
  return (
    <NativeSelect
      aria-label={`${fieldLabel(t, field.label)}: ${number}`}
      data={[{ value: '', label: placeholder }, ...choices]}
      value={disabled ? '' : rawText(field.value)}
      disabled={disabled || field.readOnly === true}
      onChange={(event) => void editing.edits.setField(field, field, event.currentTarget.value || null)}
    />
  );
}

/** A text that is saved when the user leaves it, and kept as a draft until then. */
export function SoaText({ editing, name, number, placeholder }: InputProps) {
  const t = useText();
  const field = editing.field(name);
  const edit = useFieldEdit(editing.recordId, field, editing.edits, { resumesDraft: field.readOnly !== true });
  // Only a resumed draft needs a Save button, because the user may never enter and leave its input.
  const [isResumed, setResumed] = useState(edit.hasDraft);
  if (isResumed && !edit.hasDraft) setResumed(false);
  const label = fieldLabel(t, field.label);
  return (
    <div>
      <LiteralTextarea
        {...(number === undefined ? { label } : { 'aria-label': `${label}: ${number}` })}
        autosize
        placeholder={field.readOnly === true ? '' : placeholder}
        readOnly={field.readOnly === true}
        value={rawText((edit.editing ?? field).value)}
        onFocus={edit.begin}
        onChange={(text) => {
          if (edit.editing === null) edit.begin();
          edit.change(text);
        }}
        onBlur={() => void edit.commit()}
        onKeyDown={(event) => {
          if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) void edit.commit();
        }}
      />
      {isResumed && edit.editing !== null && (
        <Group gap="xs" mt={4}>
          <Button size="compact-xs" onClick={() => void edit.commit()}>
            {t.common.save}
          </Button>
          <DraftHint draftKey={edit.draftKey} className="muted" />
        </Group>
      )}
    </div>
  );
}

/** Shows a card for each of the named fields that has a sync conflict. */
export function SoaConflicts({ editing, names }: { editing: SoaEditing; names: readonly string[] }) {
  const t = useText();
  return names
    .map(editing.field)
    .map((field) => (
      <FieldConflict
        key={field.name}
        field={field}
        label={fieldLabel(t, field.label)}
        display={field.type === 'choice' ? t.term(field.display ?? '') : rawText(field.value)}
        resolve={(value, display) => void editing.edits.resolveConflict(field, value, display)}
      />
    ));
}
