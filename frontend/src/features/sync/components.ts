export { SyncScreen } from './SyncScreen';

export { SystemScreen } from './SystemScreen';
