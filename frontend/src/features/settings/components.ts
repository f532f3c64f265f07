export { PasskeysScreen } from './PasskeysScreen';
export { SettingsScreen } from './SettingsScreen';
