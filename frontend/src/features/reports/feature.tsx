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
  one: { en: 'Target', de: 'Ziel' },
  many: { en: 'Targets', de: 'Ziele' },
  newOne: { en: 'New target', de: 'Neues Ziel' },
  ...standardRoutes('/figures/targets'),
  asks: ['title', 'figure', 'target', 'figure_period', 'service', 'customer', 'team'],
  initial: { figure: 'sla', target: '95 %', figure_period: '30d' },
  shows: ['target'],
  foremost: [RecordMetric],
};

const reports: KindConfig = {
  kind: 'report',
  icon: IconReport,
  one: { en: 'Report', de: 'Bericht' },
  many: { en: 'Reports', de: 'Berichte' },
  newOne: { en: 'New report', de: 'Neuer Bericht' },
  empty: {
    en: 'A report keeps a figure, or the whole service report, and can make and mail it every week or month.',
    de: 'Ein Bericht hält eine Kennzahl oder den ganzen Servicebericht bereit und kann ihn jede Woche oder jeden Monat erstellen und mailen.',
  },
  ...standardRoutes('/figures/reports'),
  asks: ['title', 'figure', 'figure_period', 'service', 'customer', 'report_schedule', 'watchers', 'language'],
  initial: { figure_period: 'last_month' },
  columns: ['title', 'figure', 'figure_period', 'report_schedule'],
  filters: ['service', 'customer'],
  shows: ['report_schedule', 'watchers'],
  head: ReportsNav,
  foremost: [RecordMetric],
};

const improvements: KindConfig = {
  kind: 'improvement',
  icon: IconTrendingUp,
  one: { en: 'Improvement', de: 'Verbesserung' },
  many: { en: 'Improvements', de: 'Verbesserungen' },
  newOne: { en: 'New improvement', de: 'Neue Verbesserung' },
  empty: {
    en: 'An improvement names a figure, where it stands and where it is to go. It is closed with what was measured.',
    de: 'Eine Verbesserung nennt eine Kennzahl, ihren Stand und ihr Ziel. Geschlossen wird sie mit dem gemessenen Ergebnis.',
  },
  ...standardRoutes('/figures/improvements'),
  asks: ['title', 'description', 'figure', 'target', 'service', 'owner', 'review_on'],
  columns: ['number', 'title', 'status', 'figure', 'target', 'measured_result', 'owner'],
  filters: ['owner', 'service'],
  shows: ['figure', 'figure_period', 'baseline', 'target', 'measured_result'],
  head: () => (
    <>
      <ReportsNav />
      <SuggestedRecords kind="improvement" route="/improvements/proposals" />
    </>
  ),
  foremost: [RecordMetric],
};

const customers: KindConfig = {
  kind: 'customer',
  icon: IconHeartHandshake,
  one: { en: 'Customer', de: 'Kunde' },
  many: { en: 'Customers', de: 'Kunden' },
  newOne: { en: 'New customer', de: 'Neuer Kunde' },
  empty: {
    en: 'A customer is a department or a company that uses your services. Tickets belong to it by their callers.',
    de: 'Ein Kunde ist eine Abteilung oder Firma, die Ihre Services nutzt. Tickets gehören über die Meldenden zu ihm.',
  },
  ...standardRoutes('/figures/customers'),
  asks: ['title', 'services', 'charged_from', 'customer_contacts', 'members', 'customer_groups', 'owner'],
  columns: ['title', 'services', 'owner', 'review_on'],
  head: ReportsNav,
  foremost: [ServicePerformance],
  sections: [BillingHistory],
  shows: ['charged_from'],
  apart: ['billing_history'],
};

const reviews: KindConfig = {
  kind: 'service_review',
  icon: IconMessages,
  one: { en: 'Service review', de: 'Service-Review' },
  many: { en: 'Service reviews', de: 'Service-Reviews' },
  newOne: { en: 'New service review', de: 'Neues Service-Review' },
  empty: {
    en: 'In a review you go through the figures with a customer. Its owner is reminded, and it ends with minutes.',
    de: 'In einem Review gehen Sie mit einem Kunden die Kennzahlen durch. Wer es verantwortet, wird erinnert; es endet mit einem Protokoll.',
  },
  ...standardRoutes('/figures/reviews'),
  asks: ['title', 'customer', 'service', 'owner', 'review_on'],
  columns: ['title', 'status', 'customer', 'service', 'review_on'],
  shows: ['review_minutes'],
  head: ReportsNav,
  sections: [ServicePerformance],
};

const budgets: KindConfig = {
  kind: 'budget',
  icon: IconCoins,
  one: { en: 'Budget', de: 'Budget' },
  many: { en: 'Budgets', de: 'Budgets' },
  newOne: { en: 'New budget', de: 'Neues Budget' },
  empty: {
    en: 'A budget says what a service may cost, and how its customers are charged.',
    de: 'Ein Budget sagt, was ein Service kosten darf und wie er seinen Kunden verrechnet wird.',
  },
  ...standardRoutes('/figures/budgets'),
  asks: ['title', 'service', 'amount', 'valid_from', 'for_months', 'hourly_rate', 'charged_by'],
  initial: { for_months: 12, charged_by: 'equally' },
  columns: ['title', 'service', 'amount', 'valid_from', 'for_months'],
  head: ReportsNav,
  foremost: [Budgets],
  sections: [BillingHistory],
  apart: ['billing_history'],
  imported: true,
};

const expenses: KindConfig = {
  kind: 'expense',
  icon: IconReceipt,
  one: { en: 'Expense', de: 'Ausgabe' },
  many: { en: 'Expenses', de: 'Ausgaben' },
  newOne: { en: 'New expense', de: 'Neue Ausgabe' },
  empty: {
    en: 'What a service costs beside contracts, licences and visits. A credit is an amount below zero.',
    de: 'Was ein Service neben Verträgen, Lizenzen und Einsätzen kostet. Eine Gutschrift ist ein Betrag unter null.',
  },
  ...standardRoutes('/figures/expenses'),
  asks: ['title', 'service', 'amount', 'currency', 'paid_on', 'for_months'],
  columns: ['title', 'service', 'amount', 'currency', 'paid_on'],
  head: ReportsNav,
  imported: true,
};

const rates: KindConfig = {
  kind: 'exchange_rate',
  icon: IconArrowsExchange,
  one: { en: 'Exchange rate', de: 'Wechselkurs' },
  many: { en: 'Exchange rates', de: 'Wechselkurse' },
  newOne: { en: 'New exchange rate', de: 'Neuer Wechselkurs' },
  empty: {
    en: 'A payment in another currency is changed at the last rate before its day, such as USD at 0.92.',
    de: 'Eine Zahlung in fremder Währung wird zum letzten Kurs vor ihrem Tag umgerechnet, etwa USD zu 0,92.',
  },
  ...standardRoutes('/figures/rates'),
  asks: ['currency', 'unit_worth', 'valid_from'],
  columns: ['title', 'unit_worth', 'valid_from'],
  head: ReportsNav,
};

const measurements: KindConfig = {
  kind: 'measurement',
  icon: IconGauge,
  one: { en: 'Measurement', de: 'Messwert' },
  many: { en: 'Measurements', de: 'Messwerte' },
  newOne: { en: 'New measurement', de: 'Neuer Messwert' },
  empty: {
    en: 'Response times of services. Checks note one each day; a series of another tool is imported as a table.',
    de: 'Antwortzeiten von Services. Prüfungen notieren täglich eine; Reihen anderer Werkzeuge werden als Tabelle importiert.',
  },
  ...standardRoutes('/figures/measurements'),
  asks: ['title', 'service', 'measured_at', 'milliseconds'],
  columns: ['title', 'service', 'measured_at', 'milliseconds'],
  head: ReportsNav,
  imported: true,
};

const listedKinds = [reports, improvements, customers, reviews, budgets, expenses, rates, measurements];

export const reporting: Feature = {
  kinds: [targets, ...listedKinds],
  places: [{ to: '/figures', label: { en: 'Figures', de: 'Kennzahlen' }, icon: IconChartBar, key: 'z' }],
  innerPlaces: [targets, ...listedKinds].map(({ list, many, icon }) => ({ ...list, label: many, icon })),
  screens: [
    { path: '/figures', show: DashboardsScreen },
    { path: explorerPath, show: MetricExplorer },
    { path: '/figures/money', show: FinanceScreen },
    { path: '/figures/portfolio', show: PortfolioScreen },
    ...recordScreens(targets, { list: TargetsScreen }),
    ...listedKinds.flatMap((kind) => recordScreens(kind)),
  ],
};
