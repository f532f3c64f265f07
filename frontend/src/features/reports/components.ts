export { DashboardsScreen } from './Dashboards';
export { Budgets, FinanceScreen } from './Finance';
export { ReportBuilder } from './builder/ReportBuilder';
export { SavedReport, ScheduleServiceReport } from './saved/SavedReport';
export { RatingsScreen } from './Ratings';
export { PortfolioScreen } from './Portfolio';
export { ServicePerformance, RecordMetric, TargetsScreen } from './Targets';
export { SuggestionAccuracyScreen } from './SuggestionAccuracy';
