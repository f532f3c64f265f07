import { TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import type { RoleEdit, RoleView } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { ConfirmButton } from '@/ui/ConfirmButton';
import { FormDialog, useForm } from '@/ui/Form';
import { uniqueKey } from './formValue';

const keyLengthMax = 40;

interface RoleDialogProps {
  /** The role to rename or remove. Without one, the dialog adds a role. */
  role: RoleView | undefined;
  takenKeys: readonly string[];
  save: (edit: RoleEdit) => void;
  isSaving: boolean;
  onClose: () => void;
}

/** Adds, renames or removes a role. A role keeps its key, because people's records store it. */
export function RoleDialog({ role, takenKeys, save, isSaving, onClose }: RoleDialogProps) {
  const t = useText();
  const [label, setLabel] = useInputState(t.term(role?.label ?? ''));
  const [description, setDescription] = useInputState(t.term(role?.description ?? ''));
  const form = useForm(() => {
    const key = role?.key ?? uniqueKey(label.slice(0, keyLengthMax), takenKeys);
    save({ op: role === undefined ? 'add' : 'rename', role: key, label, description });
  });
  return (
    <FormDialog
      form={form}
      onClose={onClose}
      title={role === undefined ? t.roles.add : t.roles.edit}
      disabled={label.trim() === ''}
      submitLabel={t.roles.save}
      submitProps={{ mr: 'auto', loading: isSaving }}
      actions={
        role !== undefined && (
          <ConfirmButton
            variant="subtle"
            danger
            label={t.roles.remove}
            message={t.roles.confirmRemove({ count: role.people })}
            onConfirm={() => {
              save({ op: 'remove', role: role.key });
            }}
          />
        )
      }
    >
      <TextInput label={t.common.name} value={label} onChange={setLabel} />
      <TextInput label={t.roles.description} value={description} onChange={setDescription} />
    </FormDialog>
  );
}
