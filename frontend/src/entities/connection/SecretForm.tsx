import { Group, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useText } from '@/state/language';
import { Form, SubmitButton, useForm } from '@/ui/Form';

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
  const [typed, setTyped] = useInputState('');
  const form = useForm(async () => {
    await save(typed);
    setTyped('');
  });
  return (
    <Form form={form}>
      <Group align="end">
        <TextInput
          flex={1}
          type="password"
          autoComplete="new-password"
          required
          label={label}
          description={has ? messages.kept : messages.sealed}
          value={typed}
          onChange={setTyped}
        />
        <SubmitButton variant={has ? 'default' : 'filled'}>{submitLabel}</SubmitButton>
      </Group>
    </Form>
  );
}
