import type { Values } from '@/bridge/types';
import { hasKeys } from '@/lib/hasKeys';
import { rawText } from '@/state/mutations';

/** The ways of connecting a mailbox, as values of its field `sign_in`, in the order in which they are offered. */
export const providers = ['microsoft_graph', 'google_consent', 'google', 'password', 'microsoft'] as const;
export type Provider = (typeof providers)[number];

interface ProviderForm {
  fields: readonly string[];
  required: readonly string[];
  /** fields that few sites need */
  advanced: readonly string[];
  /** the secret that is typed into the form; a consent has a step of its own */
  secret?: 'password' | 'client' | 'key';
}

const appRegistration = ['tenant', 'client_id'];

export const providerForms: Record<Provider, ProviderForm> = {
  microsoft_graph: {
    fields: appRegistration,
    required: appRegistration,
    advanced: ['account', 'sign_in_url', 'graph_url'],
    secret: 'client',
  },
  google_consent: { fields: ['client_id'], required: ['client_id'], advanced: [] },
  google: { fields: [], required: [], advanced: [], secret: 'key' },
  password: { fields: ['imap_server', 'smtp_server', 'account'], required: [], advanced: [], secret: 'password' },
  microsoft: { fields: appRegistration, required: appRegistration, advanced: [], secret: 'client' },
};

export const identityFields = ['title', 'email'];
export const relayFields = ['relay_server', 'relay_account'];
export const ticketFields = ['team', 'restrict_tickets_to', 'language'];
export const advancedFields = ['mail_folder', 'for_site', 'trusted_certificate'];

/** What has been entered in the guided setup, apart from secrets. */
export interface MailboxDraft {
  /** the id of the mailbox; empty until it has been saved */
  id: string;
  step: 'provider' | 'settings' | 'test';
  provider: Provider;
  usesRelay: boolean;
  values: Values;
  /** the titles of the records that the values refer to */
  names: Record<string, string>;
}

export const emptyDraft: MailboxDraft = {
  id: '',
  step: 'provider',
  provider: 'microsoft_graph',
  usesRelay: false,
  values: {},
  names: {},
};

export const isMailboxDraft = (value: unknown): value is MailboxDraft => hasKeys(value, 'provider', 'values', 'step');

/** Returns the provider's own fields. A relay takes the place of its SMTP server. */
export const serverFields = ({ provider, usesRelay }: MailboxDraft): string[] =>
  providerForms[provider].fields.filter((name) => !usesRelay || name !== 'smtp_server');

/** Returns the fields that must be filled in. A mailbox with a password needs at least one server. */
export function requiredFields({ provider, usesRelay, values }: MailboxDraft): string[] {
  const needsServer = provider === 'password' && !usesRelay && rawText(values['smtp_server']).trim() === '';
  return [
    ...identityFields,
    ...providerForms[provider].required,
    ...(needsServer ? ['imap_server'] : []),
    ...(usesRelay ? ['relay_server'] : []),
  ];
}

/** Returns the value of every field that the setup manages. What was typed for another provider stays in the draft, but is not saved. */
export function settingsOf(draft: MailboxDraft): Values {
  const common = [...identityFields, ...ticketFields, ...advancedFields];
  const used = [
    ...common,
    ...serverFields(draft),
    ...providerForms[draft.provider].advanced,
    ...(draft.usesRelay ? relayFields : []),
  ];
  const ofProviders = Object.values(providerForms).flatMap(({ fields, advanced }) => [...fields, ...advanced]);
  const valueOf = (name: string) => (used.includes(name) && rawText(draft.values[name]).trim()) || null;
  return {
    ...Object.fromEntries([...common, ...relayFields, ...ofProviders].map((name) => [name, valueOf(name)])),
    sign_in: draft.provider,
  };
}
