import { Checkbox, Group, Textarea, TextInput } from '@mantine/core';
import { type ChangeEvent, useState } from 'react';
import type { DiscoveryChoice, DiscoveryRange, DiscoveryRanges, DiscoverySettings } from '@/bridge/api.gen';
import { post, put } from '@/bridge/http';
import { newId } from '@/lib/ids';
import { useText } from '@/state/language';
import { useAction } from '@/state/useAction';
import { ConfirmButton } from '@/ui/ConfirmButton';
import { Form, useForm } from '@/ui/Form';
import { MultiSelect, Select } from '@/ui/inputs/Select';
import { type CredentialEntry, CredentialList, newCredential } from './CredentialList';

interface RangeFormProps {
  list: DiscoveryRanges;
  saved: DiscoveryRange | undefined;
  onClose: () => void;
}

const intervals = [0, 1, 6, 12, 24, 168];

const optionsOf = (choices: readonly DiscoveryChoice[]) =>
  choices.map(({ value, label, person }) => ({ value, label: person === undefined ? label : `${label} (${person})` }));

/** Creates or edits a range. Nothing is kept as a draft, so that the credentials do not reach the disk unencrypted. */
export function RangeForm({ list, saved, onClose }: RangeFormProps) {
  const t = useText();
  const messages = t.discovery.form;
  const [id] = useState(() => saved?.id ?? newId());
  // Only the edited settings are held here, so that saving does not undo what was changed elsewhere while the form was open.
  const [edited, setEdited] = useState<Partial<DiscoverySettings>>({});
  const settings = { ...(saved?.settings ?? list.defaults), ...edited };
  const [entries, setEntries] = useState<readonly CredentialEntry[] | null>(null);
  const form = useForm(
    () =>
      put('/discovery/ranges/{id}', {
        path: { id },
        body: { settings, ...(entries === null ? {} : { credentials: entries.map(({ credential }) => credential) }) },
      }).then(onClose),
    { inlineError: true },
  );
  const archiving = useAction(() => post('/discovery/ranges/{id}/archive', { path: { id } }), { onSuccess: onClose });
  const change = (changed: Partial<DiscoverySettings>) => {
    setEdited({ ...edited, ...changed });
  };
  const text = (name: 'name' | 'addresses' | 'exclusions' | 'dnsServer') => ({
    label: messages[name],
    value: settings[name] ?? '',
    onChange: (event: { currentTarget: { value: string } }) => {
      change({ [name]: event.currentTarget.value });
    },
  });
  const number = (name: 'rate' | 'port') => ({
    label: messages[name],
    value: settings[name] === 0 ? '' : settings[name],
    onChange: (event: ChangeEvent<HTMLInputElement>) => {
      change({ [name]: Number(event.currentTarget.value.replace(/\D/g, '')) });
    },
  });
  const flag = (name: 'enabled' | 'ping' | 'reverseDns') => ({
    label: messages[name],
    checked: settings[name] ?? false,
    onChange: (event: ChangeEvent<HTMLInputElement>) => {
      change({ [name]: event.currentTarget.checked });
    },
  });
  const hours = settings.intervalHours ?? 0;
  return (
    <Form
      form={form}
      submitLabel={messages.save}
      onCancel={onClose}
      actions={
        saved !== undefined && (
          <ConfirmButton
            danger
            variant="subtle"
            label={messages.archive}
            message={messages.archiveWarning}
            onConfirm={archiving.run}
          />
        )
      }
    >
      <TextInput required maxLength={200} {...text('name')} />
      <Textarea required autosize maxLength={4000} description={messages.addressesHint} {...text('addresses')} />
      <Textarea autosize maxLength={4000} {...text('exclusions')} />
      {list.sites.length > 1 && (
        <Select
          label={messages.site}
          data={optionsOf(list.sites)}
          value={settings.site ?? null}
          onChange={(site) => {
            change({ site: site });
          }}
        />
      )}
      {saved?.credentials !== undefined && (
        <Checkbox
          label={messages.replaceCredentials}
          description={messages.storedCredentials({ summary: saved.credentials })}
          checked={entries !== null}
          onChange={(event) => {
            setEntries(event.currentTarget.checked ? [newCredential()] : null);
          }}
        />
      )}
      {(saved?.credentials === undefined || entries !== null) && (
        <CredentialList entries={entries ?? []} onChange={setEntries} />
      )}
      <Group grow align="start">
        <Select
          label={messages.node}
          data={[...optionsOf(list.nodes), { value: '', label: messages.noNode }]}
          value={settings.node ?? ''}
          onChange={(node) => {
            change({ node: node });
          }}
        />
        <Select
          label={messages.schedule}
          value={String(hours)}
          data={[...new Set([...intervals, hours])].map((each) => ({
            value: String(each),
            label: t.discovery.schedule({ hours: each }),
          }))}
          onChange={(value) => {
            change({ intervalHours: Number(value) });
          }}
        />
      </Group>
      <MultiSelect
        label={messages.laptops}
        description={messages.laptopsHint}
        data={optionsOf(list.laptops)}
        value={settings.laptops ?? []}
        onChange={(laptops) => {
          change({ laptops });
        }}
      />
      <Group grow align="start">
        <TextInput required inputMode="numeric" maxLength={4} {...number('rate')} />
        <TextInput required inputMode="numeric" maxLength={5} {...number('port')} />
        <TextInput
          disabled={settings.reverseDns !== true}
          maxLength={64}
          placeholder={messages.defaultDns}
          {...text('dnsServer')}
        />
      </Group>
      <Checkbox {...flag('ping')} />
      <Checkbox {...flag('reverseDns')} />
      <Checkbox description={messages.enabledHint} {...flag('enabled')} />
    </Form>
  );
}
