import { Button, Group, TextInput } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { connectionApi } from '@/bridge/connections';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { ConfirmButton } from '@/ui/ConfirmButton';
import type { SectionProps } from '@/records/feature';
import { mayCreate, useKind } from '@/records/kinds';
import { Section } from '@/ui/page';
import { fieldNamed } from '@/records/page/RecordPage';
import { Secret } from '@/ui/Secret';
import { useConnection } from './ConnectionStatus';

/**
 * Returns the mutation that sets a connection's secret (an empty one is generated), whether it has one, and whether the user may set it.
 */
function useSecret({ record }: SectionProps) {
  return {
    setting: useMutation({
      mutationFn: (secret: string) => connectionApi.setSecret(record.id, secret),
      onError: toastError,
      gcTime: 0,
    }),
    has: useConnection(record.id)?.hasSecret ?? (fieldNamed(record, 'source_token')?.seen.length ?? 0) > 0,
    may: mayCreate(useKind(record.kind)),
  };
}

/**
 * A form that sends a connection's secret, issued by the other system, to the server to be stored. The typed text is never saved as a
 * draft, so it does not reach the disk unencrypted. Renders nothing without permission, or for a portal or browser access without OIDC.
 */
export function SecretInput(props: SectionProps) {
  const messages = useText().connections;
  const { setting, has, may } = useSecret(props);
  const [typed, setTyped] = useState('');
  const signInMethod = fieldNamed(props.record, 'sign_in')?.value;
  const usesOidc = ['portal', 'browser_access'].includes(props.record.kind);
  if (!may || (usesOidc && (fieldNamed(props.record, 'oidc_issuer')?.value ?? '') === '')) return null;
  return (
    <Section title={messages.secret}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          setting.mutate(typed, {
            onSuccess: () => {
              setTyped('');
            },
          });
        }}
      >
        <Group align="end">
          <TextInput
            flex={1}
            type="password"
            autoComplete="new-password"
            required
            label={
              messages.secrets[
                signInMethod === 'google' ? 'key' : usesOidc || signInMethod === 'microsoft' ? 'client' : 'password'
              ]
            }
            description={has ? messages.kept : messages.sealed}
            value={typed}
            onChange={(event) => {
              setTyped(event.currentTarget.value);
            }}
          />
          <Button type="submit" variant={has ? 'default' : 'filled'} disabled={setting.isPending}>
            {messages.store}
          </Button>
        </Group>
      </form>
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
  const { setting, has, may } = useSecret(props);
  const generate = () => {
    setting.mutate('');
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
