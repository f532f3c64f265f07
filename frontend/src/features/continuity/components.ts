export { ContactsScreen } from './ContactsScreen';
export { EmergencyPackScreen } from './EmergencyPackScreen';
export { ImpactAnalysis } from './ImpactAnalysis';
export { OfflineScreen } from './OfflineScreen';
export { OverviewScreen } from './OverviewScreen';
