import { Button, Group, Stack, TextInput } from '@mantine/core';
import { useState } from 'react';
import type { LocalSignIn } from '@/bridge/api.gen';
import { post } from '@/bridge/http';
import { useText } from '@/state/language';
import { adoptBrowserStorage } from '@/state/personalStorage';
import { Form, FormError, SubmitButton, useForm } from '@/ui/Form';
import { PinInput } from './PinInput';

interface ChoosePinFormProps {
  status: LocalSignIn;
  person: string;
  /** What entitles the person to choose a PIN. The owner of a computer without PINs needs nothing. */
  proof: 'code' | 'current' | 'none';
  onChosen: (status: LocalSignIn) => Promise<void> | void;
  onCancel: (() => void) | undefined;
}

/**
 * Asks for a new PIN twice, after a sign-in code or the current PIN if `proof` requires one. Saving it signs the person in and, if the
 * owner thereby turns sign-in on, moves their personal values out of browser storage.
 */
export function ChoosePinForm({ status, person, proof, onChosen, onCancel }: ChoosePinFormProps) {
  const t = useText();
  const [given, setGiven] = useState('');
  const [pin, setPin] = useState('');
  const [repeated, setRepeated] = useState('');
  const form = useForm(
    async () => {
      if (pin !== repeated) return;
      const next = await post('/sign-in/pin', {
        body: { person, pin, ...(proof === 'none' ? {} : { [proof]: given }) },
      });
      if (!status.enabled && person === status.user) adoptBrowserStorage();
      await onChosen(next);
    },
    { inlineError: true },
  );
  return (
    <Form
      form={form}
      aria-label={t.signIn.choosePin}
      disabled={pin === '' || (proof !== 'none' && given.trim() === '')}
    >
      <Stack gap="md">
        {proof === 'code' && (
          <TextInput
            size="sm"
            label={t.signIn.code}
            description={t.signIn.codeHint}
            value={given}
            autoComplete="one-time-code"
            spellCheck={false}
            autoFocus
            onChange={(event) => {
              setGiven(event.currentTarget.value);
            }}
          />
        )}
        {proof === 'current' && <PinInput label={t.signIn.currentPin} value={given} onChange={setGiven} autoFocus />}
        <PinInput
          label={t.signIn.newPin}
          description={t.signIn.newPinHint({ count: status.minLength })}
          value={pin}
          onChange={setPin}
          autoFocus={proof === 'none'}
        />
        <PinInput
          label={t.signIn.repeatPin}
          value={repeated}
          error={form.tried && pin !== repeated ? t.signIn.pinsDiffer : undefined}
          onChange={setRepeated}
        />
        <FormError error={form.error} />
        <Group gap="xs">
          <SubmitButton size="sm">{t.signIn.savePin}</SubmitButton>
          {onCancel !== undefined && (
            <Button variant="subtle" color="gray" size="sm" onClick={onCancel}>
              {t.common.cancel}
            </Button>
          )}
        </Group>
      </Stack>
    </Form>
  );
}
