import { Button, Checkbox } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { UnlockMethodFields, useUnlockMethod } from '@/entities/encryption/Passphrase';
import { useText } from '@/state/language';
import { FormDialog, useForm } from '@/ui/Form';
import { Section } from '@/ui/page';
import { Secret } from '@/ui/Secret';

/** Says whether the data on this computer is encrypted, and lets the user encrypt it. */
export function Encryption() {
  const t = useText();
  const { data: setup } = useQuery(queries.setup());
  const [isAsking, setAsking] = useState(false);
  const [recoveryCode, setRecoveryCode] = useState<string>();
  if (setup === undefined) return null;
  const isUnencrypted = setup.unencrypted === true;
  return (
    <Section title={t.encryption.title} hint={isUnencrypted ? t.encryption.off : t.encryption.on}>
      {isUnencrypted && (
        <Button
          onClick={() => {
            setAsking(true);
          }}
        >
          {t.encryption.encrypt}
        </Button>
      )}
      {isAsking && (
        <EncryptDialog
          onClose={(code) => {
            setAsking(false);
            setRecoveryCode(code);
          }}
        />
      )}
      {recoveryCode !== undefined && (
        <RecoveryCodeDialog
          code={recoveryCode}
          onClose={() => {
            setRecoveryCode(undefined);
          }}
        />
      )}
    </Section>
  );
}

/** Asks how the data is to be unlocked, and encrypts it. `onClose` gets the recovery code unless the user cancelled. */
function EncryptDialog({ onClose }: { onClose: (recoveryCode?: string) => void }) {
  const t = useText();
  const client = useQueryClient();
  const method = useUnlockMethod(true);
  const form = useForm(
    async () => {
      if (!method.check()) return;
      const setup = await api.encrypt(method.requestFields);
      void client.invalidateQueries({ queryKey: keys.setup });
      onClose(setup.recovery);
    },
    { inlineError: true, onError: method.onError },
  );
  // The backend's message about a missing keyring is written for the command line.
  const error =
    form.error?.code === 'keyring_missing' ? { ...form.error, message: t.encryption.noKeyring } : form.error;
  return (
    <FormDialog
      title={t.setup.encrypt}
      form={{ ...form, error }}
      submitLabel={t.encryption.encrypt}
      onClose={() => {
        if (!form.pending) onClose();
      }}
    >
      <p>{t.encryption.explanation}</p>
      <UnlockMethodFields unlockMethod={method} />
      {form.pending && <p role="status">{t.encryption.progress}</p>}
    </FormDialog>
  );
}

/** Shows the new recovery code. If the user closes this without confirming, the next start shows the code again. */
function RecoveryCodeDialog({ code, onClose }: { code: string; onClose: () => void }) {
  const t = useText();
  const [written, setWritten] = useInputState(false);
  const form = useForm(() => api.confirmSecretsSaved().then(onClose));
  return (
    <FormDialog
      title={t.setup.recoveryTitle}
      form={form}
      submitLabel={t.encryption.finish}
      disabled={!written}
      onClose={onClose}
    >
      <p>{t.setup.recoveryHint}</p>
      <Secret label={t.setup.recoveryCode} value={code} />
      <p className="muted">{t.setup.recoveryKeep}</p>
      <Checkbox label={t.setup.recoveryWritten} checked={written} onChange={setWritten} />
    </FormDialog>
  );
}
