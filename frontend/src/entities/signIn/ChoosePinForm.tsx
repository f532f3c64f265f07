import { Button, Group, Stack, TextInput } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { type SubmitEvent, useState } from 'react';
import type { LocalSignIn } from '@/bridge/api.gen';
import { post } from '@/bridge/http';
import { useText } from '@/state/language';
import { adoptBrowserStorage } from '@/state/personalStorage';
import { PinInput } from './PinInput';
import { SignInError } from './SignInError';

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
  const [differs, setDiffers] = useState(false);
  const choose = useMutation({
    mutationFn: () => post('/sign-in/pin', { body: { person, pin, ...(proof === 'none' ? {} : { [proof]: given }) } }),
    gcTime: 0,
    onSuccess: (next) => {
      if (!status.enabled && person === status.user) adoptBrowserStorage();
      return onChosen(next);
    },
  });
  const submit = (event: SubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    setDiffers(pin !== repeated);
    if (pin === repeated) choose.mutate();
  };
  return (
    <form onSubmit={submit} aria-label={t.signIn.choosePin}>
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
          error={differs && pin !== repeated ? t.signIn.pinsDiffer : undefined}
          onChange={setRepeated}
        />
        <SignInError error={choose.error} />
        <Group gap="xs">
          <Button
            type="submit"
            size="sm"
            loading={choose.isPending}
            disabled={pin === '' || (proof !== 'none' && given.trim() === '')}
          >
            {t.signIn.savePin}
          </Button>
          {onCancel !== undefined && (
            <Button variant="subtle" color="gray" size="sm" onClick={onCancel}>
              {t.common.cancel}
            </Button>
          )}
        </Group>
      </Stack>
    </form>
  );
}
