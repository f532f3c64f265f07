import { Checkbox } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { IconKey } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import { api } from '@/bridge/api';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { Secret } from '@/ui/Secret';
import { ErrorState } from '@/ui/states';
import { Form, SubmitButton, useForm } from '@/ui/Form';
import classes from './setup.module.css';

/**
 * Shows the recovery secrets that the user must write down. The backend keeps them until the user confirms, so this screen returns after a
 * reload and blocks the rest of the application until then.
 */
export function RecoverySecrets({ onReady }: { onReady: () => void }) {
  const { data, error, refetch } = useQuery(queries.secrets());
  return (
    <main className={classes.screen}>
      {data !== undefined && (
        <Secrets code={data.recoveryCode ?? ''} siteKey={data.recoveryKey ?? ''} onContinue={onReady} />
      )}
      {data === undefined && error !== null && <ErrorState error={error} retry={() => void refetch()} />}
    </main>
  );
}

interface SecretsProps {
  /** The recovery code that unlocks the encrypted data folder. Empty if there is none. */
  code: string;
  /** The recovery key that restores the site if its nodes are lost. Empty if there is none. */
  siteKey: string;
  onContinue: () => void;
}

/**
 * Shows the site's recovery key (`siteKey`), the recovery code or both; an empty one is left out. The user can
 * continue only after confirming that they are written down.
 */
function Secrets({ code, siteKey, onContinue }: SecretsProps) {
  const t = useText();
  const [written, setWritten] = useInputState(false);
  const title = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    title.current?.focus();
  }, []);
  const form = useForm(() => api.confirmSecretsSaved().then(onContinue));
  const both = code !== '' && siteKey !== '';
  const heading = both ? t.setup.secretsTitle : code === '' ? t.clusterHealth.keyTitle : t.setup.recoveryTitle;
  return (
    <div className={classes.panel}>
      <IconKey size={40} stroke={1.5} className={classes.key} aria-hidden />
      <h1 ref={title} tabIndex={-1}>
        {heading}
      </h1>
      <Form form={form} className={classes.form} aria-label={heading} disabled={!written}>
        {siteKey !== '' && (
          <SecretBlock name={t.clusterHealth.key} purpose={t.clusterHealth.keyHint} value={siteKey} heading={both} />
        )}
        {code !== '' && (
          <SecretBlock name={t.setup.recoveryCode} purpose={t.setup.recoveryHint} value={code} heading={both} />
        )}
        <p className="muted">
          {both ? t.setup.secretsKeep : code === '' ? t.clusterHealth.keyKeep : t.setup.recoveryKeep}
        </p>
        <Checkbox
          label={both ? t.setup.secretsWritten : t.setup.recoveryWritten}
          checked={written}
          onChange={setWritten}
        />
        <div className={classes.actions}>
          <SubmitButton size="sm">{t.setup.openApp}</SubmitButton>
        </div>
      </Form>
    </div>
  );
}

/** Shows one secret with its purpose, a copy button and optionally a heading. */
function SecretBlock({
  name,
  purpose,
  value,
  heading,
}: {
  name: string;
  purpose: string;
  value: string;
  heading: boolean;
}) {
  return (
    <div>
      {heading && <h2 className={classes.secretName}>{name}</h2>}
      <p className={classes.secretWhy}>{purpose}</p>
      <Secret label={name} value={value} />
    </div>
  );
}
