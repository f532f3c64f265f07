export { EventProgress } from './EventProgress';
export { PlanOverview } from './PlanOverview';
export { ReadinessLine } from './readiness/ReadinessLine';
export { ReadinessScreen } from './readiness/ReadinessScreen';
