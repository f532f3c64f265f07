export { ChannelSettingsSection, NewChannelScreen, TestMessage } from './ChannelScreens';
export { ConnectionStatus } from './ConnectionStatus';
export { ConnectionsScreen, ConnectionNav } from './ConnectionsScreen';
export { DirectorySyncResult } from './DirectorySyncResult';
export { GroupMappings } from './GroupMappings';
export { MailboxTestSection } from './mailbox/MailboxTest';
export { NewMailboxScreen } from './mailbox/NewMailboxScreen';
export { NewEntraDirectoryScreen, NewGoogleDirectoryScreen } from './NewCloudDirectoryScreen';
export { SecretInput, GeneratedSecret } from './Secrets';
