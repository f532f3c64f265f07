import {
  IconArrowsExchange,
  IconChartBar,
  IconCoins,
  IconGauge,
  IconHeartHandshake,
  IconMessages,
  IconReceipt,
  IconReport,
  IconTarget,
  IconTrendingUp,
} from '@tabler/icons-react';
import { standardRoutes, type Feature, type KindConfig } from '@/records/feature';
import { BillingHistory } from '@/entities/reports/BillingHistory';
import { SuggestedRecords } from '@/entities/reports/SuggestedRecords';
import { recordScreens } from '@/records/page/screens';
import { DashboardsScreen } from './Dashboards';
import { MetricExplorer } from './MetricExplorer';
import { Budgets, FinanceScreen } from './Finance';
import { PortfolioScreen } from './Portfolio';
import { ServicePerformance, RecordMetric, TargetsScreen } from './Targets';
import { explorerPath, ReportsNav } from './ReportsNav';

const targets: KindConfig = {
  kind: 'service_target',
  icon: IconTarget,
  singular: { en: 'Target', de: 'Ziel' },
  plural: { en: 'Targets', de: 'Ziele' },
  newLabel: { en: 'New target', de: 'Neues Ziel' },
  ...standardRoutes('/figures/targets'),
  formFields: ['title', 'figure', 'target', 'figure_period', 'service', 'customer', 'team'],
  initial: { figure: 'sla', target: '95 %', figure_period: '30d' },
  alwaysShownFields: ['target'],
  topSections: [RecordMetric],
};

const reports: KindConfig = {
  kind: 'report',
  icon: IconReport,
  singular: { en: 'Report', de: 'Bericht' },
  plural: { en: 'Reports', de: 'Berichte' },
  newLabel: { en: 'New report', de: 'Neuer Bericht' },
  empty: {
    en: 'A report keeps a figure, or the whole service report, and can make and mail it every week or month.',
    de: 'Ein Bericht hält eine Kennzahl oder den ganzen Servicebericht bereit und kann ihn jede Woche oder jeden Monat erstellen und mailen.',
  },
  ...standardRoutes('/figures/reports'),
  formFields: ['title', 'figure', 'figure_period', 'service', 'customer', 'report_schedule', 'watchers', 'language'],
  initial: { figure_period: 'last_month' },
  columns: ['title', 'figure', 'figure_period', 'report_schedule'],
  filters: ['service', 'customer'],
  alwaysShownFields: ['report_schedule', 'watchers'],
  listHeader: ReportsNav,
  topSections: [RecordMetric],
};

const improvements: KindConfig = {
  kind: 'improvement',
  icon: IconTrendingUp,
  singular: { en: 'Improvement', de: 'Verbesserung' },
  plural: { en: 'Improvements', de: 'Verbesserungen' },
  newLabel: { en: 'New improvement', de: 'Neue Verbesserung' },
  empty: {
    en: 'An improvement names a figure, where it stands and where it is to go. It is closed with what was measured.',
    de: 'Eine Verbesserung nennt eine Kennzahl, ihren Stand und ihr Ziel. Geschlossen wird sie mit dem gemessenen Ergebnis.',
  },
  ...standardRoutes('/figures/improvements'),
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
  kind: 'customer',
  icon: IconHeartHandshake,
  singular: { en: 'Customer', de: 'Kunde' },
  plural: { en: 'Customers', de: 'Kunden' },
  newLabel: { en: 'New customer', de: 'Neuer Kunde' },
  empty: {
    en: 'A customer is a department or a company that uses your services. Tickets belong to it by their callers.',
    de: 'Ein Kunde ist eine Abteilung oder Firma, die Ihre Services nutzt. Tickets gehören über die Meldenden zu ihm.',
  },
  ...standardRoutes('/figures/customers'),
  formFields: ['title', 'services', 'charged_from', 'customer_contacts', 'members', 'customer_groups', 'owner'],
  columns: ['title', 'services', 'owner', 'review_on'],
  listHeader: ReportsNav,
  topSections: [ServicePerformance],
  sections: [BillingHistory],
  alwaysShownFields: ['charged_from'],
  sectionFields: ['billing_history'],
};

const reviews: KindConfig = {
  kind: 'service_review',
  icon: IconMessages,
  singular: { en: 'Service review', de: 'Service-Review' },
  plural: { en: 'Service reviews', de: 'Service-Reviews' },
  newLabel: { en: 'New service review', de: 'Neues Service-Review' },
  empty: {
    en: 'In a review you go through the figures with a customer. Its owner is reminded, and it ends with minutes.',
    de: 'In einem Review gehen Sie mit einem Kunden die Kennzahlen durch. Wer es verantwortet, wird erinnert; es endet mit einem Protokoll.',
  },
  ...standardRoutes('/figures/reviews'),
  formFields: ['title', 'customer', 'service', 'owner', 'review_on'],
  columns: ['title', 'status', 'customer', 'service', 'review_on'],
  alwaysShownFields: ['review_minutes'],
  listHeader: ReportsNav,
  sections: [ServicePerformance],
};

const budgets: KindConfig = {
  kind: 'budget',
  icon: IconCoins,
  singular: { en: 'Budget', de: 'Budget' },
  plural: { en: 'Budgets', de: 'Budgets' },
  newLabel: { en: 'New budget', de: 'Neues Budget' },
  empty: {
    en: 'A budget says what a service may cost, and how its customers are charged.',
    de: 'Ein Budget sagt, was ein Service kosten darf und wie er seinen Kunden verrechnet wird.',
  },
  ...standardRoutes('/figures/budgets'),
  formFields: ['title', 'service', 'amount', 'valid_from', 'for_months', 'hourly_rate', 'charged_by'],
  initial: { for_months: 12, charged_by: 'equally' },
  columns: ['title', 'service', 'amount', 'valid_from', 'for_months'],
  listHeader: ReportsNav,
  topSections: [Budgets],
  sections: [BillingHistory],
  sectionFields: ['billing_history'],
  imported: true,
};

const expenses: KindConfig = {
  kind: 'expense',
  icon: IconReceipt,
  singular: { en: 'Expense', de: 'Ausgabe' },
  plural: { en: 'Expenses', de: 'Ausgaben' },
  newLabel: { en: 'New expense', de: 'Neue Ausgabe' },
  empty: {
    en: 'What a service costs beside contracts, licences and visits. A credit is an amount below zero.',
    de: 'Was ein Service neben Verträgen, Lizenzen und Einsätzen kostet. Eine Gutschrift ist ein Betrag unter null.',
  },
  ...standardRoutes('/figures/expenses'),
  formFields: ['title', 'service', 'amount', 'currency', 'paid_on', 'for_months'],
  columns: ['title', 'service', 'amount', 'currency', 'paid_on'],
  listHeader: ReportsNav,
  imported: true,
};

const rates: KindConfig = {
  kind: 'exchange_rate',
  icon: IconArrowsExchange,
  singular: { en: 'Exchange rate', de: 'Wechselkurs' },
  plural: { en: 'Exchange rates', de: 'Wechselkurse' },
  newLabel: { en: 'New exchange rate', de: 'Neuer Wechselkurs' },
  empty: {
    en: 'A payment in another currency is changed at the last rate before its day, such as USD at 0.92.',
    de: 'Eine Zahlung in fremder Währung wird zum letzten Kurs vor ihrem Tag umgerechnet, etwa USD zu 0,92.',
  },
  ...standardRoutes('/figures/rates'),
  formFields: ['currency', 'unit_worth', 'valid_from'],
  columns: ['title', 'unit_worth', 'valid_from'],
  listHeader: ReportsNav,
};

const measurements: KindConfig = {
  kind: 'measurement',
  icon: IconGauge,
  singular: { en: 'Measurement', de: 'Messwert' },
  plural: { en: 'Measurements', de: 'Messwerte' },
  newLabel: { en: 'New measurement', de: 'Neuer Messwert' },
  empty: {
    en: 'Response times of services. Checks note one each day; a series of another tool is imported as a table.',
    de: 'Antwortzeiten von Services. Prüfungen notieren täglich eine; Reihen anderer Werkzeuge werden als Tabelle importiert.',
  },
  ...standardRoutes('/figures/measurements'),
  formFields: ['title', 'service', 'measured_at', 'milliseconds'],
  columns: ['title', 'service', 'measured_at', 'milliseconds'],
  listHeader: ReportsNav,
  imported: true,
};

const listedKinds = [reports, improvements, customers, reviews, budgets, expenses, rates, measurements];

export const reporting: Feature = {
  kinds: [targets, ...listedKinds],
  navEntries: [{ to: '/figures', label: { en: 'Figures', de: 'Kennzahlen' }, icon: IconChartBar, key: 'z' }],
  paletteEntries: [targets, ...listedKinds].map(({ list, plural, icon }) => ({ ...list, label: plural, icon })),
  screens: [
    { path: '/figures', show: DashboardsScreen },
    { path: explorerPath, show: MetricExplorer },
    { path: '/figures/money', show: FinanceScreen },
    { path: '/figures/portfolio', show: PortfolioScreen },
    ...recordScreens(targets, { list: TargetsScreen }),
    ...listedKinds.flatMap((kind) => recordScreens(kind)),
  ],
};
