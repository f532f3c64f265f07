import { Button, Group, TextInput } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';

interface SecretFormProps {
  label: string;
  submitLabel: string;
  /** whether a secret is already stored */
  has: boolean;
  save: (secret: string) => Promise<unknown>;
}

/** A form for one secret. The typed text is never saved as a draft, so it does not reach the disk unencrypted. */
export function SecretForm({ label, submitLabel, has, save }: SecretFormProps) {
  const messages = useText().connections;
  const [typed, setTyped] = useState('');
  const saving = useMutation({
    mutationFn: save,
    onSuccess: () => {
      setTyped('');
    },
    onError: toastError,
    gcTime: 0,
  });
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        saving.mutate(typed);
      }}
    >
      <Group align="end">
        <TextInput
          flex={1}
          type="password"
          autoComplete="new-password"
          required
          label={label}
          description={has ? messages.kept : messages.sealed}
          value={typed}
          onChange={(event) => {
            setTyped(event.currentTarget.value);
          }}
        />
        <Button type="submit" variant={has ? 'default' : 'filled'} disabled={saving.isPending}>
          {submitLabel}
        </Button>
      </Group>
    </form>
  );
}
