import {
  IconArrowsExchange,
  IconChartBar,
  IconClockDollar,
  IconCoins,
  IconGauge,
  IconHeartHandshake,
  IconMessages,
  IconReceipt,
  IconReport,
  IconTarget,
  IconTrendingUp,
} from '@tabler/icons-react';
import { Navigate } from '@tanstack/react-router';
import { type Feature, type KindConfig, listEntry, standardKind } from '@/records/feature';
import { genericKindConfig } from '@/records/kinds';
import { lazyComponents } from '@/records/lazyComponents';
import { BillingHistory } from '@/entities/reports/BillingHistory';
import { SuggestedRecords } from '@/entities/reports/SuggestedRecords';
import { recordScreens } from '@/records/page/screens';
import { explorerPath, ReportsNav } from './ReportsNav';
import { fieldsOf } from './saved/reportRecord';

const {
  Budgets,
  DashboardsScreen,
  FinanceScreen,
  PortfolioScreen,
  RatingsScreen,
  RecordMetric,
  ReportBuilder,
  SavedReport,
  ScheduleServiceReport,
  ServicePerformance,
  SuggestionAccuracyScreen,
  TargetsScreen,
} = lazyComponents(() => import('./components'));

const targets: KindConfig = {
  ...standardKind('service_target', IconTarget, '/figures/targets'),
  formFields: ['title', 'figure', 'target', 'figure_period', 'service', 'customer', 'team'],
  initial: { figure: 'sla', target: '95 %', figure_period: '30d' },
  alwaysShownFields: ['target'],
  topSections: [RecordMetric],
};

const reports: KindConfig = {
  ...standardKind('report', IconReport, '/figures/reports'),
  columns: ['title', 'figure', 'figure_period', 'report_schedule'],
  filters: ['service', 'customer'],
  alwaysShownFields: ['watchers'],
  listHeader: ReportsNav,
  listActions: ScheduleServiceReport,
  topSections: [SavedReport],
  sectionFields: [...Object.keys(fieldsOf({ figure: '' })), 'report_schedule'],
};

const improvements: KindConfig = {
  ...standardKind('improvement', IconTrendingUp, '/figures/improvements'),
  formFields: ['title', 'description', 'figure', 'target', 'service', 'owner', 'review_on'],
  columns: ['number', 'title', 'status', 'figure', 'target', 'measured_result', 'owner'],
  filters: ['owner', 'service'],
  alwaysShownFields: ['figure', 'figure_period', 'baseline', 'target', 'measured_result'],
  listHeader: () => (
    <>
      <ReportsNav />
      <SuggestedRecords kind="improvement" route="/improvements/proposals" />
    </>
  ),
  topSections: [RecordMetric],
};

const customers: KindConfig = {
  ...standardKind('customer', IconHeartHandshake, '/figures/customers'),
  formFields: ['title', 'services', 'charged_from', 'customer_contacts', 'members', 'customer_groups', 'owner'],
  columns: ['title', 'services', 'owner', 'review_on'],
  listHeader: ReportsNav,
  topSections: [ServicePerformance],
  sections: [BillingHistory],
  alwaysShownFields: ['charged_from'],
  sectionFields: ['billing_history'],
};

const reviews: KindConfig = {
  ...standardKind('service_review', IconMessages, '/figures/reviews'),
  formFields: ['title', 'customer', 'service', 'owner', 'review_on'],
  columns: ['title', 'status', 'customer', 'service', 'review_on'],
  alwaysShownFields: ['review_minutes'],
  listHeader: ReportsNav,
  sections: [ServicePerformance],
};

const budgets: KindConfig = {
  ...standardKind('budget', IconCoins, '/figures/budgets'),
  formFields: ['title', 'service', 'amount', 'currency', 'valid_from', 'for_months', 'hourly_rate', 'charged_by'],
  initial: { for_months: 12, charged_by: 'equally' },
  columns: ['title', 'service', 'amount', 'valid_from', 'for_months'],
  listHeader: ReportsNav,
  topSections: [Budgets],
  sections: [BillingHistory],
  sectionFields: ['billing_history'],
  imported: true,
};

const expenses: KindConfig = {
  ...standardKind('expense', IconReceipt, '/figures/expenses'),
  formFields: ['title', 'service', 'amount', 'currency', 'paid_on', 'for_months'],
  columns: ['title', 'service', 'amount', 'currency', 'paid_on'],
  listHeader: ReportsNav,
  imported: true,
};

const rates: KindConfig = {
  ...standardKind('exchange_rate', IconArrowsExchange, '/figures/rates'),
  formFields: ['currency', 'unit_worth', 'valid_from'],
  columns: ['title', 'unit_worth', 'base_currency', 'valid_from'],
  listHeader: ReportsNav,
};

const labourRates: KindConfig = {
  ...standardKind('labour_rate', IconClockDollar, '/figures/hourly-rates'),
  formFields: ['title', 'hourly_rate', 'currency', 'valid_from'],
  columns: ['title', 'hourly_rate', 'valid_from'],
  listHeader: ReportsNav,
};

const measurements: KindConfig = {
  ...standardKind('measurement', IconGauge, '/figures/measurements'),
  formFields: ['title', 'service', 'measured_at', 'milliseconds'],
  columns: ['title', 'service', 'measured_at', 'milliseconds'],
  listHeader: ReportsNav,
  imported: true,
};

/** These kinds are created and listed on other screens of the area, so they have no form, list or menu entry. */
const bookkeepingKinds = ['month_close', 'cost_statement'].map((kind): KindConfig => ({
  kind,
  icon: IconCoins,
  texts: genericKindConfig(kind, 'Month-end close', 'Month-end closes').texts,
  list: { to: '/figures' },
  page: '/figures/money',
}));

/** A comment is written in the service report's dialog. Search results and conflicts lead to its page. */
const comments: KindConfig = {
  kind: 'report_comment',
  icon: IconMessages,
  texts: genericKindConfig('report_comment', 'Service report comment', 'Service report comments').texts,
  list: { to: '/figures' },
  page: '/figures/comments/$id',
};

const listedKinds = [improvements, customers, reviews, budgets, expenses, rates, labourRates, measurements];

export const reporting: Feature = {
  kinds: [targets, reports, ...listedKinds, ...bookkeepingKinds, comments],
  navEntries: [
    {
      to: '/figures',
      label: (t) => t.navigation.reports,
      synonyms: (t) => t.synonyms.screens.reports,
      icon: IconChartBar,
      group: 'organisation',
      key: 'z',
    },
  ],
  paletteEntries: [
    { to: explorerPath, label: (t) => t.reportBuilder.title, icon: IconChartBar },
    { to: '/figures/money', label: (t) => t.finance.monthEndClose, icon: IconCoins, module: 'finance' },
    { to: '/figures/ratings', label: (t) => t.ratings.title, icon: IconMessages },
    { to: '/figures/suggestions', label: (t) => t.routing.accuracy, icon: IconTarget },
    ...[targets, reports, ...listedKinds].map(listEntry),
  ],
  screens: [
    { path: '/figures', show: DashboardsScreen },
    { path: explorerPath, show: ReportBuilder },
    { path: '/figures/money', show: FinanceScreen },
    { path: '/figures/ratings', show: RatingsScreen },
    { path: '/figures/portfolio', show: PortfolioScreen },
    { path: '/figures/suggestions', show: SuggestionAccuracyScreen },
    ...recordScreens(targets, { list: TargetsScreen }),
    ...recordScreens(reports, { form: () => <Navigate to={explorerPath} replace /> }),
    ...recordScreens(comments).filter(({ path }) => path === comments.page),
    ...listedKinds.flatMap((kind) => recordScreens(kind)),
  ],
};
