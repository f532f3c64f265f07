export { DashboardsScreen } from './Dashboards';
export { Budgets, FinanceScreen } from './Finance';
export { MetricExplorer } from './MetricExplorer';
export { PortfolioScreen } from './Portfolio';
export { ServicePerformance, RecordMetric, TargetsScreen } from './Targets';
