import { Button, PasswordInput, TextInput } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { IconLock } from '@tabler/icons-react';
import { useEffect, useState } from 'react';
import { api } from '@/bridge/api';
import type { Setup } from '@/bridge/api.gen';
import { setWindowTitle } from '@/bridge/window';
import { PassphraseFields, useNewPassphrase } from '@/entities/encryption/Passphrase';
import { useText } from '@/state/language';
import { Form, SubmitButton, useForm } from '@/ui/Form';
import classes from './setup.module.css';
import { SetupError } from './SetupError';

interface UnlockProps {
  setup: Setup;
  onReady: (setup: Setup) => void;
}

/**
 * The first screen of a device whose encrypted data cannot be unlocked automatically. It explains why, and lets the user unlock with the
 * passphrase, another try of the keyring, or the recovery code.
 */
export function Unlock({ setup, onReady }: UnlockProps) {
  const t = useText();
  const [byCode, { toggle: toggleMethod }] = useDisclosure(setup.locked === 'keyring_changed');
  useEffect(() => {
    setWindowTitle(`${t.unlock.title} · Holdfast`);
  }, [t]);
  return (
    <main className={classes.screen}>
      <div className={classes.panel}>
        <IconLock size={40} stroke={1.5} className={classes.key} aria-hidden />
        <h1>{t.unlock.title}</h1>
        <p className={classes.intro}>{t.unlock.why[setup.locked ?? 'passphrase_missing']}</p>
        {byCode ? (
          <RecoveryCodeUnlock onReady={onReady} switchMethod={toggleMethod} />
        ) : (
          <PassphraseUnlock
            onReady={onReady}
            switchMethod={toggleMethod}
            keyring={setup.locked === 'keyring_missing'}
          />
        )}
        <footer className={classes.footer}>
          <span>{t.setup.folder({ path: setup.dataFolder })}</span>
          <span>{t.setup.version({ version: setup.version })}</span>
        </footer>
      </div>
    </main>
  );
}

interface UnlockFormProps {
  onReady: (setup: Setup) => void;
  switchMethod: () => void;
}

/**
 * Unlocks with the passphrase or, with `keyring`, only offers to try the keyring again. `switchMethod` changes to
 * unlocking with the recovery code.
 */
function PassphraseUnlock({ onReady, switchMethod, keyring }: UnlockFormProps & { keyring: boolean }) {
  const t = useText();
  const [passphrase, setPassphrase] = useState('');
  const form = useForm(() => api.unlock(keyring ? {} : { passphrase }).then(onReady), { inlineError: true });
  return (
    <Form form={form} className={classes.form} aria-label={t.unlock.title} disabled={!keyring && passphrase === ''}>
      {!keyring && (
        <PasswordInput
          visibilityToggleButtonProps={{ 'aria-label': t.setup.toggleVisibility }}
          size="sm"
          label={t.setup.passphrase}
          value={passphrase}
          onChange={(e) => {
            setPassphrase(e.currentTarget.value);
            form.clearError();
          }}
          autoComplete="current-password"
          autoFocus
        />
      )}
      <SetupError
        problem={form.error}
        messageOverrides={{ passphrase_wrong: t.unlock.wrong, keyring_missing: t.unlock.keyringStillMissing }}
      />
      <div className={classes.actions}>
        <SubmitButton size="sm">{keyring ? t.common.retry : t.unlock.unlock}</SubmitButton>
        <Button variant="subtle" color="gray" size="sm" onClick={switchMethod} disabled={form.pending}>
          {t.unlock.useCode}
        </Button>
      </div>
    </Form>
  );
}

/** Unlocks with the recovery code and optionally sets a new passphrase. */
function RecoveryCodeUnlock({ onReady, switchMethod }: UnlockFormProps) {
  const t = useText();
  const [code, setCode] = useState('');
  const passphrase = useNewPassphrase();
  const setsNewPassphrase = passphrase.value !== '' || passphrase.confirmation !== '';
  const form = useForm(
    async () => {
      if (code.trim() === '' || (setsNewPassphrase && !passphrase.valid)) return;
      onReady(
        await api.unlock({ recoveryCode: code.trim(), ...(setsNewPassphrase ? { passphrase: passphrase.value } : {}) }),
      );
    },
    { inlineError: true },
  );
  return (
    <Form form={form} className={classes.form} aria-label={t.unlock.title}>
      <TextInput
        size="sm"
        label={t.setup.recoveryCode}
        description={t.unlock.codeHint}
        value={code}
        onChange={(e) => {
          setCode(e.currentTarget.value);
          form.clearError();
        }}
        error={form.tried && code.trim() === '' ? t.setup.nameMissing : undefined}
        spellCheck={false}
        autoComplete="off"
        styles={{ input: { fontFamily: 'var(--hf-code)' } }}
        autoFocus
      />
      <PassphraseFields
        passphrase={passphrase}
        label={t.unlock.newPassphrase}
        hint={t.unlock.newPassphraseHint}
        submitted={form.tried && setsNewPassphrase}
      />
      <SetupError problem={form.error} />
      <div className={classes.actions}>
        <SubmitButton size="sm">{t.unlock.unlock}</SubmitButton>
        <Button variant="subtle" color="gray" size="sm" onClick={switchMethod} disabled={form.pending}>
          {t.common.back}
        </Button>
      </div>
    </Form>
  );
}
