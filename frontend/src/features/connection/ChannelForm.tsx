import { Checkbox, Textarea, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useState } from 'react';
import type { ChannelDevice, ChannelSettings } from '@/bridge/api.gen';
import { channelApi } from '@/bridge/channels';
import { isChat, recipientKinds } from '@/entities/connection/channelTypes';
import { useText } from '@/state/language';
import { Form, useForm } from '@/ui/Form';
import { WholeNumberInput } from '@/ui/inputs/NumberInputs';
import { MultiSelect, Select } from '@/ui/inputs/Select';
import { channelTypes, isRequired, providerForms, requestPlaceholders } from './channelFields';

interface ChannelFormProps {
  id: string;
  /** The saved settings; undefined for a new channel. */
  saved?: ChannelSettings;
  devices: readonly ChannelDevice[];
  onSaved: () => void;
  onCancel: () => void;
}

const requestFormats = ['json', 'form', 'xml'] as const;

/** Creates or edits a notification channel. Nothing is kept as a draft, so that the secret does not reach the disk unencrypted. */
export function ChannelForm({ id, saved, devices, onSaved, onCancel }: ChannelFormProps) {
  const t = useText();
  const messages = t.channels;
  // Only the edited settings are held here, so that saving does not undo what was changed elsewhere while the form was open.
  const [edited, setEdited] = useState<Partial<ChannelSettings>>({});
  const type = edited.type ?? saved?.type ?? 'twilio_sms';
  const settings: ChannelSettings = { ...(saved ?? { name: '', type, ...providerForms[type].initial }), ...edited };
  // A device that has been revoked is no longer offered, and saving removes it.
  const senders = (settings.senders ?? []).filter((sender) => devices.some((device) => device.id === sender));
  const [secret, setSecret] = useInputState('');
  const [replacesSecret, setReplacesSecret] = useInputState(saved === undefined);
  const change = (changed: Partial<ChannelSettings>) => {
    setEdited({ ...edited, ...changed });
  };
  const bind = (
    name: 'name' | 'url' | 'account' | 'from' | 'header' | 'port' | 'to' | 'ackUrl' | 'template' | 'certificate',
  ) => ({
    value: settings[name] ?? '',
    onChange: (event: { currentTarget: { value: string } }) => {
      change({ [name]: event.currentTarget.value });
    },
  });
  const form = useForm(
    () =>
      channelApi.save(id, { settings: { ...settings, senders }, ...(replacesSecret ? { secret } : {}) }).then(onSaved),
    { inlineError: true },
  );
  const options = (listed: readonly ChannelDevice[]) =>
    listed.map(({ id: value, name, person }) => ({
      value,
      label: person === undefined ? name : `${name} (${person})`,
    }));
  return (
    <Form form={form} submitLabel={messages.save} onCancel={onCancel}>
      <TextInput required label={messages.name} {...bind('name')} />
      <Select
        label={messages.type}
        disabled={saved !== undefined}
        value={type}
        data={channelTypes.map((value) => ({ value, label: messages.types[value] }))}
        onChange={(chosen) => {
          const { name, ackUrl = '', majorUpdates = false } = settings; // these apply to every type
          setEdited({ type: chosen, name, ackUrl, majorUpdates, senders: chosen === 'modem' ? [] : senders });
          setSecret('');
        }}
      />
      {type === 'modem' && (
        <Select
          required
          label={messages.modemDevice}
          value={settings.modemDevice ?? null}
          data={options(devices)}
          onChange={(value) => {
            change({ modemDevice: value });
          }}
        />
      )}
      {providerForms[type].fields.map(([setting, label]) => (
        <TextInput
          key={setting}
          withAsterisk={isRequired(type, label)}
          label={messages.fields[label]}
          {...bind(setting)}
        />
      ))}
      {(type === 'http_sms' || type === 'http_voice') && (
        <>
          <Select
            label={messages.format}
            value={settings.contentType ?? 'json'}
            data={requestFormats.map((value) => ({ value, label: messages.formats[value] }))}
            onChange={(value) => {
              change({ contentType: value });
            }}
          />
          <Textarea
            autosize
            label={messages.body}
            description={messages.bodyHint({ placeholders: requestPlaceholders })}
            {...bind('template')}
          />
        </>
      )}
      {saved !== undefined && (
        <Checkbox label={messages.replaceSecret} checked={replacesSecret} onChange={setReplacesSecret} />
      )}
      {replacesSecret && (
        <TextInput
          type="password"
          autoComplete="new-password"
          withAsterisk={isRequired(type, providerForms[type].secret)}
          label={messages.fields[providerForms[type].secret]}
          description={messages.secretHint}
          value={secret}
          onChange={setSecret}
        />
      )}
      {type !== 'modem' && (
        <MultiSelect
          label={messages.senders}
          description={messages.sendersHint}
          value={senders}
          data={options(devices.filter((device) => !device.isNode || senders.includes(device.id)))}
          onChange={(chosen) => {
            change({ senders: chosen });
          }}
        />
      )}
      <TextInput label={messages.ackUrl} description={messages.ackUrlHint} {...bind('ackUrl')} />
      {!isChat(type) && (
        <WholeNumberInput
          label={messages.perMinute}
          description={messages.perMinuteHint}
          upTo={60_000}
          value={settings.perMinute === 0 ? null : (settings.perMinute ?? null)}
          onChange={(perMinute) => {
            change({ perMinute: perMinute ?? 0 });
          }}
        />
      )}
      <Checkbox
        label={messages.majorUpdates}
        checked={settings.majorUpdates ?? false}
        onChange={(event) => {
          change({ majorUpdates: event.currentTarget.checked });
        }}
      />
      {!isChat(type) && (
        <TextInput
          label={messages.defaultRecipient({ address: messages.recipients[recipientKinds[type]] })}
          description={messages.defaultRecipientHint}
          {...bind('to')}
        />
      )}
      {type !== 'modem' && (
        <Textarea
          autosize
          maxRows={4}
          label={messages.certificate}
          description={messages.certificateHint}
          {...bind('certificate')}
        />
      )}
      {saved !== undefined && (
        <Checkbox
          label={t.fields.paused}
          checked={settings.paused ?? false}
          onChange={(event) => {
            change({ paused: event.currentTarget.checked });
          }}
        />
      )}
    </Form>
  );
}
