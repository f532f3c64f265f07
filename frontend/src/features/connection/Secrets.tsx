import { Button, Stack } from '@mantine/core';
import { connectionApi } from '@/bridge/connections';
import { SecretForm } from '@/entities/connection/SecretForm';
import { useText } from '@/state/language';
import { rawText } from '@/state/mutations';
import { useAction } from '@/state/useAction';
import { ConfirmButton } from '@/ui/ConfirmButton';
import type { SectionProps } from '@/records/feature';
import { mayCreate, useKind } from '@/records/kinds';
import { Section } from '@/ui/page';
import { fieldNamed } from '@/records/page/RecordPage';
import { Secret } from '@/ui/Secret';
import { useConnection } from './ConnectionStatus';
import { GoogleConsent } from './mailbox/GoogleConsent';
import { providerForms, providers } from './mailbox/providers';

const secretOfKind: Record<string, 'client' | 'key'> = {
  portal: 'client',
  browser_access: 'client',
  entra_directory: 'client',
  google_directory: 'key',
};

/** Returns whether a connection has a secret, and whether the user may set it. */
function useSecret({ record }: SectionProps) {
  return {
    has: useConnection(record.id)?.hasSecret ?? (fieldNamed(record, 'source_token')?.seen.length ?? 0) > 0,
    may: mayCreate(useKind(record.kind)),
  };
}

/**
 * Takes a connection's secrets, which the other system has issued. Renders nothing without permission, or for a portal or browser access
 * without OIDC.
 */
export function SecretInput(props: SectionProps) {
  const messages = useText().connections;
  const { record } = props;
  const { has, may } = useSecret(props);
  const hasRelaySecret = useConnection(record.id)?.hasRelaySecret === true;
  const textOf = (name: string) => rawText(fieldNamed(record, name)?.value);
  const usesOidc = ['portal', 'browser_access'].includes(record.kind);
  if (!may || (usesOidc && textOf('oidc_issuer') === '')) return null;
  const provider = providers.find((one) => one === textOf('sign_in')) ?? 'password';
  const secret = secretOfKind[record.kind] ?? providerForms[provider].secret;
  return (
    <Section title={messages.secret}>
      <Stack gap="sm">
        {secret === undefined ? (
          <GoogleConsent id={record.id} isConnected={has} />
        ) : (
          <SecretForm
            label={messages.secrets[secret]}
            submitLabel={messages.store}
            has={has}
            save={(typed) => connectionApi.setSecret(record.id, typed)}
          />
        )}
        {textOf('relay_server') !== '' && textOf('relay_account') !== '' && (
          <SecretForm
            label={messages.secrets.relay}
            submitLabel={messages.storeRelay}
            has={hasRelaySecret}
            save={(typed) => connectionApi.setRelaySecret(record.id, typed)}
          />
        )}
      </Stack>
    </Section>
  );
}

/**
 * A section with a button that has the server generate a connection's secret, which is then shown once. Replacing an existing secret needs
 * confirmation. Renders nothing without permission.
 */
export function GeneratedSecret(props: SectionProps) {
  const { connections } = useText();
  const isToken = props.record.kind === 'script_token';
  const messages = isToken ? connections.token : connections;
  const { has, may } = useSecret(props);
  const setting = useAction(() => connectionApi.setSecret(props.record.id), { gcTime: 0 });
  const generate = () => {
    setting.mutate();
  };
  if (!may) return null;
  return (
    <Section title={messages.secret}>
      <p>
        {isToken ? connections.bearer : connections.signs} {setting.isSuccess && messages.shownOnce}
      </p>
      {setting.isSuccess ? (
        <Secret label={messages.secret} value={setting.data.secret ?? ''} />
      ) : has ? (
        <ConfirmButton label={messages.regenerate} message={messages.regenerateWarning} onConfirm={generate} />
      ) : (
        <Button disabled={setting.isPending} onClick={generate}>
          {messages.generate}
        </Button>
      )}
    </Section>
  );
}
