export { ChannelSettingsSection, NewChannelScreen, TestMessage } from './ChannelScreens';
export { DirectorySyncResult, ConnectionStatus } from './ConnectionStatus';
export { ConnectionsScreen, ConnectionNav } from './ConnectionsScreen';
export { GroupMappings } from './GroupMappings';
export { SecretInput, GeneratedSecret } from './Secrets';
