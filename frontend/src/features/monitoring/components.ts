export { ChecksScreen, CheckResults } from './Checks';
export { MonitoringNav } from './MonitoringNav';
export { OnCallScreen, RotaShifts } from './OnCall';
export { RotationOrder } from './RotationOrder';
export { SourceSetup } from './SourceSetup';
