export { DayScreen } from './DayScreen';
export { JobScreen } from './JobScreen';
export { DispatchScreen } from './dispatch/DispatchScreen';
