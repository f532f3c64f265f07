import { Group, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { continuityApi } from '@/bridge/continuity';
import type { EmergencyContact } from '@/bridge/api.gen';
import { formatDate } from '@/lib/time';
import { useLanguage, useText } from '@/state/language';
import { Form, SubmitButton, useForm } from '@/ui/Form';

/** A form in which users confirm or correct their emergency phone number. */
export function ConfirmContact({ contact }: { contact: EmergencyContact }) {
  const t = useText();
  const language = useLanguage();
  const [phone, setPhone] = useInputState(contact.phone);
  const form = useForm(() => continuityApi.confirmContact(phone));
  const hint =
    contact.stale || contact.confirmed === undefined
      ? t.continuity.ownPhoneHint
      : t.continuity.confirmed({ date: formatDate(new Date(contact.confirmed), language) });
  return (
    <Form form={form}>
      <Group align="end" gap="xs" mb="lg">
        <TextInput
          type="tel"
          label={t.continuity.ownPhone}
          description={hint}
          inputWrapperOrder={['label', 'description', 'input']}
          value={phone}
          onChange={setPhone}
        />
        <SubmitButton variant={contact.stale ? 'filled' : 'default'}>{t.continuity.confirm}</SubmitButton>
      </Group>
    </Form>
  );
}
