export { Announcement } from './Announcement';
export { BackoutPlan } from './BackoutPlan';
export { ChangeOutcome } from './ChangeOutcome';
export { RiskAssessment } from './RiskAssessment';
export { ScheduleScreen } from './Schedule';
export { ScheduleConflicts } from './ScheduleConflicts';
export { SuccessRate } from './SuccessRate';
