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

/** One that the other side has made. It is no draft, so it never lies on the disk in the clear. */
export function GivenSecret(props: SectionProps) {
  const words = useText().connections;
  const { setting, has, may } = useSecret(props);
  const [typed, setTyped] = useState('');
  const way = fieldNamed(props.record, 'sign_in')?.value;
  const portal = props.record.kind === 'portal';
  if (!may || (portal && (fieldNamed(props.record, 'oidc_issuer')?.value ?? '') === '')) return null;
  return (
    <Section title={words.secret}>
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
            label={words.secrets[way === 'google' ? 'key' : portal || way === 'microsoft' ? 'client' : 'password']}
            description={has ? words.kept : words.sealed}
            value={typed}
            onChange={(event) => {
              setTyped(event.currentTarget.value);
            }}
          />
          <Button type="submit" variant={has ? 'default' : 'filled'} disabled={setting.isPending}>
            {words.store}
          </Button>
        </Group>
      </form>
    </Section>
  );
}

/** One that Holdfast makes, and shows once. */
export function MadeSecret(props: SectionProps) {
  const words = useText().connections;
  const { setting, has, may } = useSecret(props);
  const make = () => {
    setting.mutate('');
  };
  if (!may) return null;
  return (
    <Section title={words.secret}>
      <p>
        {props.record.kind === 'webhook' ? words.signs : words.bearer} {setting.isSuccess && words.once}
      </p>
      {setting.isSuccess ? (
        <Secret label={words.secret} value={setting.data.secret ?? ''} />
      ) : has ? (
        <ConfirmButton label={words.makeAnew} sentence={words.voids} onConfirm={make} />
      ) : (
        <Button disabled={setting.isPending} onClick={make}>
          {words.make}
        </Button>
      )}
    </Section>
  );
}
