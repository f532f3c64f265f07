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
  one: { en: 'Mailbox', de: 'Postfach' },
  many: { en: 'Mailboxes', de: 'Postfächer' },
  newOne: { en: 'New mailbox', de: 'Neues Postfach' },
  ...standardRoutes('/connections/mailboxes'),
  asks: [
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
  shows: ['paused'],
  foremost: [ConnectionStatus, SecretInput, MessageLog],
  list,
};

const portals: KindConfig = {
  kind: 'portal',
  icon: IconWorld,
  one: { en: 'Portal', de: 'Portal' },
  many: { en: 'Portal', de: 'Portal' },
  newOne: { en: 'New portal', de: 'Neues Portal' },
  ...standardRoutes('/connections/portals'),
  asks: [
    'title',
    'description',
    'url',
    'house_colour',
    'house_domains',
    'portal_directory',
    'oidc_issuer',
    'client_id',
  ],
  shows: ['url', 'house_domains', 'paused'],
  foremost: [ConnectionStatus, SecretInput],
  list,
};

const directories: KindConfig = {
  kind: 'directory',
  icon: IconAddressBook,
  one: { en: 'Directory', de: 'Verzeichnis' },
  many: { en: 'Directories', de: 'Verzeichnisse' },
  newOne: { en: 'New directory', de: 'Neues Verzeichnis' },
  ...standardRoutes('/connections/directories'),
  asks: ['title', 'url', 'account', 'search_base', 'search_filter'],
  shows: ['applies', 'leavers_allowed', 'paused'],
  foremost: [ConnectionStatus, DirectorySyncResult, SecretInput],
  list,
};

const webhooks: KindConfig = {
  kind: 'webhook',
  icon: IconWebhook,
  one: { en: 'Webhook', de: 'Webhook' },
  many: { en: 'Webhooks', de: 'Webhooks' },
  newOne: { en: 'New webhook', de: 'Neuer Webhook' },
  ...standardRoutes('/connections/webhooks'),
  asks: ['title', 'url', 'hook_kinds'],
  initial: { hook_kinds: ['incident', 'request'] },
  shows: ['paused'],
  foremost: [ConnectionStatus, GeneratedSecret, MessageLog],
  list,
};

const tokens: KindConfig = {
  kind: 'script_token',
  icon: IconKey,
  one: { en: 'Script token', de: 'Skript-Token' },
  many: { en: 'Script tokens', de: 'Skript-Tokens' },
  newOne: { en: 'New script token', de: 'Neues Skript-Token' },
  empty: {
    en: 'With a token, a script on another computer reads and changes records, within the roles of a person.',
    de: 'Mit einem Token liest und ändert ein Skript auf einem anderen Rechner Einträge, im Rahmen der Rollen einer Person.',
  },
  ...standardRoutes('/connections/tokens'),
  asks: ['title', 'acts_as', 'token_rights', 'token_until'],
  columns: ['title', 'acts_as', 'token_rights', 'token_until'],
  initial: { token_rights: 'read' },
  head: ConnectionNav,
  foremost: [GeneratedSecret],
};

const mails: KindConfig = {
  kind: 'mail',
  icon: IconMail,
  one: { en: 'Mail', de: 'Mail' },
  many: { en: 'Mail received', de: 'Eingegangene Mails' },
  empty: {
    en: 'Each mail of your mailboxes stands here, with its original and what became of it.',
    de: 'Hier steht jede Mail Ihrer Postfächer, mit dem Original und ihrem Verbleib.',
  },
  list: { to: '/connections/mail' },
  page: '/connections/mail/$id',
  columns: ['title', 'sender', 'mail_outcome', 'about', 'changedAt'],
  head: ConnectionNav,
};

const label = { en: 'Connections', de: 'Verbindungen' };
const connectionKinds = [mailboxes, portals, directories, webhooks];

/** These kinds have no pages of their own. They are shown as part of their connection. */
const internalKinds = ['connection_secret', 'connection_progress', 'delivery'].map((kind) => ({
  kind,
  icon: IconPlugConnected,
  one: label,
  many: label,
  list,
  page: list.to,
}));

export const connection: Feature = {
  kinds: [...connectionKinds, tokens, mails, ...internalKinds],
  places: [{ ...list, label, icon: IconPlugConnected, lower: true }],
  innerPlaces: [tokens, mails].map((kind) => ({ ...kind.list, label: kind.many, icon: kind.icon })),
  screens: [
    { path: list.to, show: ConnectionsScreen },
    ...[...connectionKinds, tokens, mails]
      .flatMap((kind) => recordScreens(kind))
      .filter(({ path }) => path !== list.to),
  ],
};
