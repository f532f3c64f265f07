import { IconAddressBook, IconKey, IconMail, IconPlugConnected, IconWebhook, IconWorld } from '@tabler/icons-react';
import { MessageLog } from '@/entities/connection/MessageLog';
import { standardRoutes, type Feature, type KindConfig } from '@/records/feature';
import { recordScreens } from '@/records/page/screens';
import { ConnectionsScreen, ConnectionNav } from './ConnectionsScreen';
import { SecretInput, GeneratedSecret } from './Secrets';
import { DirectorySyncResult, ConnectionStatus } from './ConnectionStatus';

const list = { to: '/connections' };

const mailboxes: KindConfig = {
  kind: 'mailbox',
  icon: IconMail,
  singular: { en: 'Mailbox', de: 'Postfach' },
  plural: { en: 'Mailboxes', de: 'Postfächer' },
  newLabel: { en: 'New mailbox', de: 'Neues Postfach' },
  ...standardRoutes('/connections/mailboxes'),
  formFields: [
    'title',
    'email',
    'sign_in',
    'imap_server',
    'smtp_server',
    'account',
    'tenant',
    'client_id',
    'team',
    'language',
  ],
  initial: { sign_in: 'password' },
  alwaysShownFields: ['paused'],
  topSections: [ConnectionStatus, SecretInput, MessageLog],
  list,
};

const portals: KindConfig = {
  kind: 'portal',
  icon: IconWorld,
  singular: { en: 'Portal', de: 'Portal' },
  plural: { en: 'Portal', de: 'Portal' },
  newLabel: { en: 'New portal', de: 'Neues Portal' },
  ...standardRoutes('/connections/portals'),
  formFields: [
    'title',
    'description',
    'url',
    'house_colour',
    'house_domains',
    'portal_directory',
    'oidc_issuer',
    'client_id',
  ],
  alwaysShownFields: ['url', 'house_domains', 'paused'],
  topSections: [ConnectionStatus, SecretInput],
  list,
};

const directories: KindConfig = {
  kind: 'directory',
  icon: IconAddressBook,
  singular: { en: 'Directory', de: 'Verzeichnis' },
  plural: { en: 'Directories', de: 'Verzeichnisse' },
  newLabel: { en: 'New directory', de: 'Neues Verzeichnis' },
  ...standardRoutes('/connections/directories'),
  formFields: ['title', 'url', 'account', 'search_base', 'search_filter'],
  alwaysShownFields: ['applies', 'leavers_allowed', 'paused'],
  topSections: [ConnectionStatus, DirectorySyncResult, SecretInput],
  list,
};

const webhooks: KindConfig = {
  kind: 'webhook',
  icon: IconWebhook,
  singular: { en: 'Webhook', de: 'Webhook' },
  plural: { en: 'Webhooks', de: 'Webhooks' },
  newLabel: { en: 'New webhook', de: 'Neuer Webhook' },
  ...standardRoutes('/connections/webhooks'),
  formFields: ['title', 'url', 'hook_kinds'],
  initial: { hook_kinds: ['incident', 'request'] },
  alwaysShownFields: ['paused'],
  topSections: [ConnectionStatus, GeneratedSecret, MessageLog],
  list,
};

const tokens: KindConfig = {
  kind: 'script_token',
  icon: IconKey,
  singular: { en: 'Script token', de: 'Skript-Token' },
  plural: { en: 'Script tokens', de: 'Skript-Tokens' },
  newLabel: { en: 'New script token', de: 'Neues Skript-Token' },
  empty: {
    en: 'With a token, a script on another computer reads and changes records, within the roles of a person.',
    de: 'Mit einem Token liest und ändert ein Skript auf einem anderen Rechner Einträge, im Rahmen der Rollen einer Person.',
  },
  ...standardRoutes('/connections/tokens'),
  formFields: ['title', 'acts_as', 'token_rights', 'token_until'],
  columns: ['title', 'acts_as', 'token_rights', 'token_until'],
  initial: { token_rights: 'read' },
  listHeader: ConnectionNav,
  topSections: [GeneratedSecret],
};

const mails: KindConfig = {
  kind: 'mail',
  icon: IconMail,
  singular: { en: 'Mail', de: 'Mail' },
  plural: { en: 'Mail received', de: 'Eingegangene Mails' },
  empty: {
    en: 'Each mail of your mailboxes stands here, with its original and what became of it.',
    de: 'Hier steht jede Mail Ihrer Postfächer, mit dem Original und ihrem Verbleib.',
  },
  list: { to: '/connections/mail' },
  page: '/connections/mail/$id',
  columns: ['title', 'sender', 'mail_outcome', 'about', 'changedAt'],
  listHeader: ConnectionNav,
};

const label = { en: 'Connections', de: 'Verbindungen' };
const connectionKinds = [mailboxes, portals, directories, webhooks];

/** These kinds have no pages of their own. They are shown as part of their connection. */
const internalKinds = ['connection_secret', 'connection_progress', 'delivery'].map((kind) => ({
  kind,
  icon: IconPlugConnected,
  singular: label,
  plural: label,
  list,
  page: list.to,
}));

export const connection: Feature = {
  kinds: [...connectionKinds, tokens, mails, ...internalKinds],
  navEntries: [{ ...list, label, icon: IconPlugConnected, administrative: true }],
  paletteEntries: [tokens, mails].map((kind) => ({ ...kind.list, label: kind.plural, icon: kind.icon })),
  screens: [
    { path: list.to, show: ConnectionsScreen },
    ...[...connectionKinds, tokens, mails]
      .flatMap((kind) => recordScreens(kind))
      .filter(({ path }) => path !== list.to),
  ],
};
