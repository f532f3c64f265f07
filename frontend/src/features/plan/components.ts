export { EventProgress } from './EventProgress';
export { PlanOverview } from './PlanOverview';
