import { Checkbox, TextInput } from '@mantine/core';
import { useState } from 'react';
import type { FieldValue } from '@/bridge/api.gen';
import { MoreFieldsButton } from '@/records/fields/MoreFieldsButton';
import { CertificateEditor, certificateField } from '@/records/fields/CertificateEditor';
import { fieldHelp } from '@/records/fields/fieldHelp';
import { FieldInput } from '@/records/fields/FieldInput';
import { resolveFieldSpec } from '@/records/fields/spec';
import { useText } from '@/state/language';
import { useMeta } from '@/state/metadata';
import { rawText } from '@/state/mutations';
import { Form, useForm } from '@/ui/Form';
import { useConnection } from '../ConnectionStatus';
import classes from '../setup.module.css';
import { TestRecipient, type TestRunner } from './MailboxTest';
import { ProviderGuide } from './ProviderGuide';
import {
  advancedFields,
  identityFields,
  type MailboxDraft,
  providerForms,
  relayFields,
  requiredFields,
  serverFields,
  ticketFields,
} from './providers';

/** The secrets that have been typed. They are never kept as a draft, so that they do not reach the disk unencrypted. */
export interface TypedSecrets {
  own: string;
  relay: string;
}

interface MailboxSettingsProps {
  draft: MailboxDraft;
  onDraft: (draft: MailboxDraft) => void;
  secrets: TypedSecrets;
  onSecrets: (secrets: TypedSecrets) => void;
  runner: TestRunner;
  save: () => Promise<void>;
}

/** The second step of the setup: the mailbox's settings, beside the steps to take at the provider. */
export function MailboxSettings({ draft, onDraft, secrets, onSecrets, runner, save }: MailboxSettingsProps) {
  const t = useText();
  const messages = t.mailboxSetup;
  const saved = useConnection(draft.id);
  const form = providerForms[draft.provider];
  const advanced = [...form.advanced, ...advancedFields];
  const isBlank = (name: string) => rawText(draft.values[name]).trim() === '';
  const [expanded, setExpanded] = useState(!advanced.every(isBlank));
  const saving = useForm(() => !requiredFields(draft).some(isBlank) && save(), { inlineError: true });
  const inputs = (names: readonly string[]) =>
    names.map((name) => <SettingInput key={name} name={name} draft={draft} onDraft={onDraft} tried={saving.tried} />);
  const secretInput = (which: keyof TypedSecrets, label: string, isStored: boolean, isNeeded: boolean) => (
    <TextInput
      type="password"
      autoComplete="new-password"
      required={isNeeded && !isStored}
      label={label}
      description={isStored ? t.connections.kept : t.connections.sealed}
      value={secrets[which]}
      onChange={(event) => {
        onSecrets({ ...secrets, [which]: event.currentTarget.value });
      }}
    />
  );
  return (
    <div className={classes.columns}>
      <ProviderGuide provider={draft.provider} />
      <Form
        form={saving}
        submitLabel={form.secret === undefined ? messages.saveAndContinue : messages.saveAndTest}
        onBack={() => {
          onDraft({ ...draft, step: 'provider' });
        }}
      >
        {inputs([...identityFields, ...serverFields(draft)])}
        {form.secret !== undefined &&
          secretInput(
            'own',
            t.connections.secrets[form.secret],
            saved?.hasSecret === true,
            draft.provider !== 'password' || !isBlank('imap_server'),
          )}
        <Checkbox
          label={messages.useRelay}
          description={messages.useRelayHint}
          checked={draft.usesRelay}
          onChange={(event) => {
            onDraft({ ...draft, usesRelay: event.currentTarget.checked });
          }}
        />
        {draft.usesRelay && inputs(relayFields)}
        {draft.usesRelay &&
          !isBlank('relay_account') &&
          secretInput('relay', t.connections.secrets.relay, saved?.hasRelaySecret === true, true)}
        {inputs(ticketFields)}
        <TestRecipient runner={runner} />
        {expanded && inputs(advanced)}
        <div>
          <MoreFieldsButton expanded={expanded} onChange={setExpanded} />
        </div>
      </Form>
    </div>
  );
}

type SettingInputProps = Pick<MailboxSettingsProps, 'draft' | 'onDraft'> & { name: string; tried: boolean };

/** The input for one field of the mailbox. Once saving has been tried, it says if a required value is missing. */
function SettingInput({ name, draft, onDraft, tried }: SettingInputProps) {
  const t = useText();
  const meta = useMeta();
  const field = meta?.kinds.find((kind) => kind.name === 'mailbox')?.fields.find((one) => one.name === name);
  if (field === undefined) return null;
  const spec = resolveFieldSpec(t, meta, 'mailbox', { ...field, required: requiredFields(draft).includes(name) });
  const value = draft.values[name] ?? null;
  const set = (next: FieldValue, display = '') => {
    onDraft({ ...draft, values: { ...draft.values, [name]: next }, names: { ...draft.names, [name]: display } });
  };
  if (name === certificateField)
    return <CertificateEditor label={spec.label} showLabel minRows={3} value={rawText(value)} onChange={set} />;
  const isMissing = tried && spec.required && rawText(value).trim() === '';
  return (
    <FieldInput
      spec={spec}
      value={value}
      display={draft.names[name] || undefined}
      description={fieldHelp(t, 'mailbox', name)}
      autoFocus={name === 'title'}
      error={isMissing ? t.newTicket.missing({ label: spec.label }) : undefined}
      onChange={set}
      onLeftOpen={(typed) => {
        set(null, typed);
      }}
    />
  );
}
