export { InspectionSection } from './InspectionSection';
export { InspectionListLinks, ItemPlanLink, PlanForm, PlanListLinks, PlanSchedule } from './PlanSections';
