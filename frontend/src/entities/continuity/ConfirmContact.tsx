import { Button, Group, TextInput } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { continuityApi } from '@/bridge/continuity';
import type { EmergencyContact } from '@/bridge/api.gen';
import { formatDate } from '@/lib/time';
import { useLanguage, useText } from '@/state/language';
import { toastError } from '@/state/toasts';

/** A form in which users confirm or correct their emergency phone number. */
export function ConfirmContact({ contact }: { contact: EmergencyContact }) {
  const t = useText();
  const language = useLanguage();
  const [phone, setPhone] = useState(contact.phone);
  const confirming = useMutation({ mutationFn: () => continuityApi.confirmContact(phone), onError: toastError });
  const hint =
    contact.stale || contact.confirmed === undefined
      ? t.continuity.ownPhoneHint
      : t.continuity.confirmed({ date: formatDate(new Date(contact.confirmed), language) });
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        confirming.mutate();
      }}
    >
      <Group align="end" gap="xs" mb="lg">
        <TextInput
          type="tel"
          label={t.continuity.ownPhone}
          description={hint}
          inputWrapperOrder={['label', 'description', 'input']}
          value={phone}
          onChange={(event) => {
            setPhone(event.currentTarget.value);
          }}
        />
        <Button type="submit" variant={contact.stale ? 'filled' : 'default'} disabled={confirming.isPending}>
          {t.continuity.confirm}
        </Button>
      </Group>
    </form>
  );
}
