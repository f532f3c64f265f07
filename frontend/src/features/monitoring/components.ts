export { ChecksScreen, CheckResults } from './Checks';
export { MonitoringNav } from './MonitoringNav';
export { OnCallScreen } from './OnCall';
export { SourceSetup } from './SourceSetup';
