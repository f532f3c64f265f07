import { Checkbox, PasswordInput } from '@mantine/core';
import { useState } from 'react';
import { useText } from '@/state/language';
import type { Failure } from '@/ui/Form';

/** The backend rejects shorter passphrases. */
const minPassphraseLength = 12;

/** A passphrase that is typed twice, so that a typo cannot lock the data. It is held in memory only, never in a draft. */
export interface NewPassphrase {
  value: string;
  confirmation: string;
  /** Whether it is long enough and both entries match. */
  valid: boolean;
  setValue: (text: string) => void;
  setConfirmation: (text: string) => void;
}

/** Holds a new passphrase and its confirmation, and reports whether they are valid. */
export function useNewPassphrase(): NewPassphrase {
  const [value, setValue] = useState('');
  const [confirmation, setConfirmation] = useState('');
  return {
    value,
    confirmation,
    valid: [...value].length >= minPassphraseLength && value === confirmation,
    setValue,
    setConfirmation,
  };
}

/** The passphrase input and its confirmation. Validation errors are shown once `submitted` is true. */
export function PassphraseFields({
  passphrase,
  label,
  hint,
  submitted,
  autoFocus = false,
}: {
  passphrase: NewPassphrase;
  label: string;
  hint: string;
  submitted: boolean;
  autoFocus?: boolean;
}) {
  const t = useText();
  const short = [...passphrase.value].length < minPassphraseLength;
  return (
    <>
      <PasswordInput
        visibilityToggleButtonProps={{ 'aria-label': t.setup.toggleVisibility }}
        size="sm"
        label={label}
        description={hint}
        value={passphrase.value}
        onChange={(e) => {
          passphrase.setValue(e.currentTarget.value);
        }}
        error={submitted && short ? t.setup.passphraseShort({ count: minPassphraseLength }) : undefined}
        autoComplete="new-password"
        autoFocus={autoFocus}
      />
      <PasswordInput
        visibilityToggleButtonProps={{ 'aria-label': t.setup.toggleVisibility }}
        size="sm"
        label={t.setup.passphraseAgain}
        value={passphrase.confirmation}
        onChange={(e) => {
          passphrase.setConfirmation(e.currentTarget.value);
        }}
        error={
          submitted && !short && passphrase.value !== passphrase.confirmation ? t.setup.passphraseDiffers : undefined
        }
        autoComplete="new-password"
      />
    </>
  );
}

/** How encrypted data is normally unlocked: by the keyring, or by a passphrase if there is no keyring or the user prefers one. */
export interface UnlockMethod {
  passphrase: NewPassphrase;
  usesPassphrase: boolean;
  setUsesPassphrase: (usesPassphrase: boolean) => void;
  /** Reports whether the input is complete, and turns on validation messages. */
  check: () => boolean;
  submitted: boolean;
  /** The fields to send to the backend. */
  requestFields: { passphrase?: string };
  onError: (failure: Failure) => void;
}

/** Holds the choice between the keyring and a passphrase. It switches to a passphrase when setup fails for lack of a keyring. */
export function useUnlockMethod(encrypt: boolean): UnlockMethod {
  const passphrase = useNewPassphrase();
  const [usesPassphrase, setUsesPassphrase] = useState(false);
  const [tried, setTried] = useState(false);
  const needsPassphrase = encrypt && usesPassphrase;
  return {
    passphrase,
    usesPassphrase,
    setUsesPassphrase,
    check: () => {
      setTried(needsPassphrase);
      return !needsPassphrase || passphrase.valid;
    },
    submitted: tried,
    requestFields: needsPassphrase ? { passphrase: passphrase.value } : {},
    onError: ({ code }) => {
      // Without a keyring, a passphrase is the only option.
      if (code === 'keyring_missing') setUsesPassphrase(true);
    },
  };
}

/** Lets the user choose between the keyring and a passphrase. */
export function UnlockMethodFields({ unlockMethod }: { unlockMethod: UnlockMethod }) {
  const t = useText();
  return (
    <>
      <Checkbox
        label={t.setup.ownPassphrase}
        description={t.setup.ownPassphraseHint}
        checked={unlockMethod.usesPassphrase}
        onChange={(e) => {
          unlockMethod.setUsesPassphrase(e.currentTarget.checked);
        }}
      />
      {unlockMethod.usesPassphrase && (
        <PassphraseFields
          passphrase={unlockMethod.passphrase}
          label={t.setup.passphrase}
          hint={t.setup.passphraseHint({ count: minPassphraseLength })}
          submitted={unlockMethod.submitted}
          autoFocus
        />
      )}
    </>
  );
}
