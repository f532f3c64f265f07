import { Button, Fieldset, Group, TextInput } from '@mantine/core';
import type { SNMPCredential } from '@/bridge/api.gen';
import { newId } from '@/lib/ids';
import { useText } from '@/state/language';
import { Select } from '@/ui/inputs/Select';
import classes from './discovery.module.css';

export interface CredentialEntry {
  key: string;
  credential: SNMPCredential;
}

const credentialsMax = 5;
const none = 'none';
const protocols = {
  auth: ['MD5', 'SHA', 'SHA-224', 'SHA-256', 'SHA-384', 'SHA-512'],
  priv: ['DES', 'AES', 'AES-192', 'AES-256', 'AES-192-C', 'AES-256-C'],
};

export const newCredential = (): CredentialEntry => ({ key: newId(), credential: { version: 'v2c' } });

/** Edits the SNMP credentials of a range, in the order in which they are tried. */
export function CredentialList({
  entries,
  onChange,
}: {
  entries: readonly CredentialEntry[];
  onChange: (entries: readonly CredentialEntry[]) => void;
}) {
  const messages = useText().discovery.credential;
  return (
    <>
      {entries.map(({ key, credential }, at) => (
        <Fieldset key={key} legend={messages.title({ position: at + 1 })} bg="transparent">
          <CredentialFields
            credential={credential}
            onChange={(changed) => {
              onChange(entries.map((entry) => (entry.key === key ? { key, credential: changed } : entry)));
            }}
          />
          <Button
            mt="xs"
            size="compact-sm"
            variant="subtle"
            onClick={() => {
              onChange(entries.filter((entry) => entry.key !== key));
            }}
          >
            {messages.remove}
          </Button>
        </Fieldset>
      ))}
      <Group gap="sm">
        <Button
          variant="default"
          disabled={entries.length >= credentialsMax}
          onClick={() => {
            onChange([...entries, newCredential()]);
          }}
        >
          {messages.add}
        </Button>
        <span className="muted">{messages.hint}</span>
      </Group>
    </>
  );
}

function CredentialFields({
  credential,
  onChange,
}: {
  credential: SNMPCredential;
  onChange: (credential: SNMPCredential) => void;
}) {
  const messages = useText().discovery.credential;
  const text = (name: 'community' | 'user' | 'context' | 'authPassword' | 'privPassword') => ({
    label: messages[name],
    value: credential[name] ?? '',
    onChange: (event: { currentTarget: { value: string } }) => {
      onChange({ ...credential, [name]: event.currentTarget.value });
    },
  });
  const protection = (use: 'auth' | 'priv') => {
    const [protocol, password] = [`${use}Protocol`, `${use}Password`] as const;
    return (
      <>
        <Select
          label={messages[protocol]}
          data={[{ value: none, label: messages.none }, ...protocols[use]]}
          value={credential[protocol] ?? none}
          onChange={(value) => {
            onChange(
              value === none
                ? { ...credential, [protocol]: undefined, [password]: '' }
                : { ...credential, [protocol]: value },
            );
          }}
        />
        <TextInput
          required
          type="password"
          autoComplete="new-password"
          disabled={credential[protocol] === undefined}
          {...text(password)}
        />
      </>
    );
  };
  return (
    <div className={classes.pairs}>
      <Select
        label={messages.version}
        data={['v2c', 'v3']}
        value={credential.version}
        onChange={(version) => {
          if (version !== credential.version)
            onChange(version === 'v3' ? { version, authProtocol: 'SHA-256', privProtocol: 'AES' } : { version: 'v2c' });
        }}
      />
      {credential.version === 'v2c' ? (
        <TextInput required type="password" autoComplete="new-password" {...text('community')} />
      ) : (
        <>
          <TextInput required maxLength={32} autoComplete="off" {...text('user')} />
          {protection('auth')}
          {protection('priv')}
          <TextInput maxLength={32} {...text('context')} />
        </>
      )}
    </div>
  );
}
