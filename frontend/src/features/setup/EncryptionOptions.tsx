import { Checkbox } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import { UnlockMethodFields, useUnlockMethod, type UnlockMethod } from '@/entities/encryption/Passphrase';
import { useText } from '@/state/language';

/** Whether the data of a new desktop is encrypted, and how it is unlocked. */
interface EncryptionChoice extends UnlockMethod {
  /** Unset until the user has chosen or the keyring has been tried. A request without it leaves the choice to the backend. */
  encrypt: boolean | undefined;
  setEncrypt: (encrypt: boolean) => void;
  requestFields: { encrypt?: boolean; passphrase?: string };
}

/** Holds the choice, which begins as the backend's default. It is not part of a draft, so that an old draft cannot turn encryption off. */
export function useEncryptionChoice(): EncryptionChoice {
  const { data: usual } = useQuery({
    queryKey: ['encryption-default'],
    queryFn: ({ signal }) => api.encryptionDefault(signal),
    staleTime: Infinity,
  });
  const [chosen, setEncrypt] = useState<boolean>();
  const encrypt = chosen ?? usual?.encrypt;
  const method = useUnlockMethod(encrypt === true);
  const requestFields = { ...method.requestFields, ...(encrypt === undefined ? {} : { encrypt }) };
  return { ...method, encrypt, setEncrypt, requestFields };
}

/** Lets the user choose whether the data is encrypted and how it is unlocked. */
export function EncryptionOptions({ choice }: { choice: EncryptionChoice }) {
  const t = useText();
  return (
    <>
      <Checkbox
        label={t.setup.encrypt}
        description={t.setup.encryptHint}
        checked={choice.encrypt === true}
        indeterminate={choice.encrypt === undefined}
        onChange={(e) => {
          choice.setEncrypt(e.currentTarget.checked);
        }}
      />
      {choice.encrypt === true && <UnlockMethodFields unlockMethod={choice} />}
    </>
  );
}
