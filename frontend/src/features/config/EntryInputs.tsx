import { TagsInput } from '@mantine/core';
import { useText } from '@/state/language';
import { CommitInput } from './CommitInput';
import { getString, getStrings, type Mapping } from './formValue';

interface EntryInputProps {
  value: Mapping;
  set: (key: string, next: unknown) => void;
}

/** Edits the name of an entry, which is its key `label` and cannot be empty. */
export function NameInput({ value, set, label }: EntryInputProps & { label?: string }) {
  const t = useText();
  return (
    <CommitInput
      label={label ?? t.common.name}
      visible
      value={getString(value, 'label')}
      commit={(text) => (text === '' ? false : void set('label', text))}
    />
  );
}

/** Edits the tags that an entry gives to a record. */
export function PresetTags({ value, set }: EntryInputProps) {
  const t = useText();
  return (
    <TagsInput
      size="xs"
      label={t.fields.tags}
      value={getStrings(value, 'tags')}
      onChange={(next) => {
        set('tags', next);
      }}
    />
  );
}
