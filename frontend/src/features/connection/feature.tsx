import {
  IconAddressBook,
  IconBellRinging,
  IconBrowser,
  IconKey,
  IconMail,
  IconMailOff,
  IconPlugConnected,
  IconWebhook,
  IconWorld,
} from '@tabler/icons-react';
import type { ComponentType } from 'react';
import { MessageLog } from '@/entities/connection/MessageLog';
import type { Catalogue } from '@/lib/i18n';
import { type Feature, type KindConfig, listEntry, standardKind, standardRoutes } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';
import { recordScreens } from '@/records/page/screens';

const {
  ChannelSettingsSection,
  ConnectionNav,
  ConnectionStatus,
  ConnectionsScreen,
  DirectorySyncResult,
  GeneratedSecret,
  GroupMappings,
  MailboxTestSection,
  NewChannelScreen,
  NewEntraDirectoryScreen,
  NewGoogleDirectoryScreen,
  NewMailboxScreen,
  SecretInput,
  SpamScreen,
  TestMessage,
} = lazyComponents(() => import('./components'));

const list = { to: '/connections' };

const mailboxes: KindConfig = {
  ...standardKind('mailbox', IconMail, '/connections/mailboxes'),
  alwaysShownFields: ['mail_aliases', 'authserv_ids', 'restrict_tickets_to', 'paused'],
  topSections: [ConnectionStatus, SecretInput, MailboxTestSection, MessageLog],
  list,
};

const portals: KindConfig = {
  ...standardKind('portal', IconWorld, '/connections/portals'),
  formFields: ['title', 'description', 'url', 'house_domains', 'portal_directory', 'oidc_issuer', 'client_id'],
  alwaysShownFields: ['url', 'house_domains', 'paused'],
  topSections: [ConnectionStatus, SecretInput],
  list,
};

const phoneFields = ['allow_phones', 'phone_session_days', 'phone_restricted', 'phone_push'];

const browserAccess: KindConfig = {
  ...standardKind('browser_access', IconBrowser, '/connections/browser-access'),
  formFields: [
    'title',
    'url',
    'portal_directory',
    'oidc_issuer',
    'client_id',
    'idle_minutes',
    'session_hours',
    'tls_proxies',
    ...phoneFields,
  ],
  initial: { title: 'Holdfast', idle_minutes: 30, session_hours: 10 },
  alwaysShownFields: [
    'portal_directory',
    'oidc_issuer',
    'client_id',
    'idle_minutes',
    'session_hours',
    'tls_proxies',
    ...phoneFields,
    'push_contact',
    'push_hosts',
    'paused',
  ],
  topSections: [ConnectionStatus, SecretInput],
  list,
};

const anyDirectory = {
  icon: IconAddressBook,
  topSections: [ConnectionStatus, DirectorySyncResult, SecretInput, GroupMappings],
  sectionFields: ['group_mappings'],
  list,
};

const directories: KindConfig = {
  kind: 'directory',
  texts: (t) => t.kinds.directory,
  ...standardRoutes('/connections/directories'),
  formFields: ['title', 'url', 'account', 'search_base', 'search_filter'],
  alwaysShownFields: ['group_base', 'applies', 'leavers_allowed', 'paused'],
  ...anyDirectory,
};

const cloudDirectoryFields = ['scope_group', 'include_guests', 'applies', 'leavers_allowed', 'paused'];

const entraDirectories: KindConfig = {
  kind: 'entra_directory',
  texts: (t) => t.kinds.entra_directory,
  ...standardRoutes('/connections/entra'),
  alwaysShownFields: ['intune_devices', 'personal_devices', ...cloudDirectoryFields],
  ...anyDirectory,
};

const googleDirectories: KindConfig = {
  kind: 'google_directory',
  texts: (t) => t.kinds.google_directory,
  ...standardRoutes('/connections/google'),
  alwaysShownFields: ['chromeos_devices', 'mobile_devices', 'org_unit', ...cloudDirectoryFields],
  ...anyDirectory,
};

const webhooks: KindConfig = {
  ...standardKind('webhook', IconWebhook, '/connections/webhooks'),
  formFields: ['title', 'url', 'hook_kinds'],
  initial: { hook_kinds: ['incident', 'request'] },
  alwaysShownFields: ['hook_teams', 'paused'],
  topSections: [ConnectionStatus, GeneratedSecret, MessageLog],
  list,
};

const channels: KindConfig = {
  ...standardKind('channel', IconBellRinging, '/connections/channels'),
  topSections: [ConnectionStatus, ChannelSettingsSection, TestMessage, MessageLog],
  sectionFields: [
    'channel_type',
    'url',
    'account',
    'from_address',
    'default_recipient',
    'content_type',
    'body_template',
    'request_header',
    'modem_port',
    'modem_device',
    'ack_url',
    'major_updates',
    'emergency_senders',
    'trusted_certificate',
    'paused',
  ],
  list,
};

const tokens: KindConfig = {
  ...standardKind('script_token', IconKey, '/connections/tokens'),
  formFields: ['title', 'acts_as', 'token_rights', 'token_kinds', 'token_restricted', 'token_until'],
  columns: ['title', 'acts_as', 'token_rights', 'token_until'],
  initial: { token_rights: 'read' },
  listHeader: ConnectionNav,
  topSections: [GeneratedSecret],
};

const mails: KindConfig = {
  kind: 'mail',
  icon: IconMail,
  texts: (t) => t.kinds.mail,
  list: { to: '/connections/mail' },
  page: '/connections/mail/$id',
  columns: ['title', 'sender', 'mail_outcome', 'about', 'changedAt'],
  listHeader: ConnectionNav,
};

const label = (t: Catalogue) => t.navigation.integrations;
const connectionKinds = [
  mailboxes,
  portals,
  browserAccess,
  directories,
  entraDirectories,
  googleDirectories,
  webhooks,
  channels,
];

const ownScreens: Record<string, { form: ComponentType }> = {
  mailbox: { form: NewMailboxScreen },
  entra_directory: { form: NewEntraDirectoryScreen },
  google_directory: { form: NewGoogleDirectoryScreen },
  channel: { form: NewChannelScreen },
};

/** These kinds have no pages of their own. They are shown as part of their connection. */
const internalKinds = ['connection_secret', 'connection_progress', 'delivery', 'sign_in_method'].map((kind) => ({
  kind,
  icon: IconPlugConnected,
  texts: (t: Catalogue) => t.kinds.integration,
  list,
  page: list.to,
}));

export const connection: Feature = {
  kinds: [...connectionKinds, tokens, mails, ...internalKinds],
  navEntries: [
    {
      ...list,
      label,
      synonyms: (t) => t.synonyms.screens.integrations,
      icon: IconPlugConnected,
      group: 'administration',
      needs: ['config.publish', 'cluster.manage'],
      about: (t) => t.administration.about.integrations,
    },
    {
      to: '/spam',
      label: (t) => t.spam.title,
      synonyms: (t) => t.spam.synonyms,
      icon: IconMailOff,
      usedWith: ['ticket.edit'],
    },
  ],
  paletteEntries: [tokens, mails].map(listEntry),
  screens: [
    { path: list.to, show: ConnectionsScreen },
    { path: '/spam', show: SpamScreen },
    ...[...connectionKinds, tokens, mails]
      .flatMap((kind) => recordScreens(kind, ownScreens[kind.kind]))
      .filter(({ path }) => path !== list.to),
  ],
};
