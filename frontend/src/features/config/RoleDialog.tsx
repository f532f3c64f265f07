import { Button, Group, Stack, TextInput } from '@mantine/core';
import { useState } from 'react';
import type { RoleEdit, RoleView } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { ConfirmButton } from '@/ui/ConfirmButton';
import { Dialog } from '@/ui/Dialog';
import { uniqueKey } from './formValue';

const keyLengthMax = 40;

interface RoleDialogProps {
  /** The role to rename or remove. Without one, the dialog adds a role. */
  role: RoleView | undefined;
  takenKeys: readonly string[];
  save: (edit: RoleEdit) => void;
  onClose: () => void;
}

/** Adds, renames or removes a role. A role keeps its key, because people's records store it. */
export function RoleDialog({ role, takenKeys, save, onClose }: RoleDialogProps) {
  const t = useText();
  const [label, setLabel] = useState(t.term(role?.label ?? ''));
  const [description, setDescription] = useState(t.term(role?.description ?? ''));
  return (
    <Dialog opened onClose={onClose} title={role === undefined ? t.roles.add : t.roles.edit}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          const key = role?.key ?? uniqueKey(label.slice(0, keyLengthMax), takenKeys);
          save({ op: role === undefined ? 'add' : 'rename', role: key, label, description });
        }}
      >
        <Stack gap="sm">
          <TextInput
            label={t.common.name}
            value={label}
            onChange={(event) => {
              setLabel(event.currentTarget.value);
            }}
          />
          <TextInput
            label={t.roles.description}
            value={description}
            onChange={(event) => {
              setDescription(event.currentTarget.value);
            }}
          />
          <Group justify="space-between">
            <Button type="submit" disabled={label.trim() === ''}>
              {t.roles.save}
            </Button>
            {role !== undefined && (
              <ConfirmButton
                variant="subtle"
                danger
                label={t.roles.remove}
                message={t.roles.confirmRemove({ count: role.people })}
                onConfirm={() => {
                  save({ op: 'remove', role: role.key });
                }}
              />
            )}
          </Group>
        </Stack>
      </form>
    </Dialog>
  );
}
