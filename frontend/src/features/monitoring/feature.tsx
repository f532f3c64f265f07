import { IconActivityHeartbeat, IconFilter, IconRadar, IconWebhook } from '@tabler/icons-react';
import { standardRoutes, type Feature, type KindConfig } from '@/records/feature';
import { recordScreens } from '@/records/page/screens';
import { ChecksScreen, CheckResults } from './Checks';
import { SourceSetup } from './SourceSetup';
import { MonitoringNav } from './MonitoringNav';
import { OnCallScreen } from './OnCall';
import { covers, rotas } from './rotas';

const classificationFields = ['severity', 'service', 'alert_asset', 'team'];

const alerts: KindConfig = {
  kind: 'alert',
  icon: IconActivityHeartbeat,
  singular: { en: 'Alert', de: 'Alarm' },
  plural: { en: 'Alerts', de: 'Alarme' },
  empty: {
    en: 'What your monitoring tools report stands here. Begin with an alert source, or with a check.',
    de: 'Hier steht, was Ihre Überwachung meldet. Beginnen Sie mit einer Alarmquelle oder einer Prüfung.',
  },
  list: { to: '/monitoring' },
  page: '/monitoring/alerts/$id',
  columns: ['title', 'status', 'severity', 'start', 'of_incident', 'silenced_by'],
  filters: ['severity', 'service', 'team'],
  sectionFields: ['alert_series', 'alert_group', 'handling'],
  listHeader: MonitoringNav,
};

const checks: KindConfig = {
  kind: 'check',
  icon: IconRadar,
  singular: { en: 'Check', de: 'Prüfung' },
  plural: { en: 'Checks', de: 'Prüfungen' },
  newLabel: { en: 'New check', de: 'Neue Prüfung' },
  ...standardRoutes('/monitoring/checks'),
  formFields: [
    'title',
    'check_method',
    'check_target',
    'check_expected',
    'certificate_days',
    'check_seconds',
    'check_failures',
    ...classificationFields,
  ],
  initial: { check_method: 'http', certificate_days: 14, check_seconds: 60, check_failures: 2, severity: 'warning' },
  topSections: [CheckResults],
};

/** Check histories have no pages of their own. They are shown with their check. */
const histories: KindConfig = {
  kind: 'check_history',
  icon: IconRadar,
  singular: { en: 'Check history', de: 'Prüfverlauf' },
  plural: { en: 'Check histories', de: 'Prüfverläufe' },
  list: checks.list,
  page: checks.list.to,
};

const sources: KindConfig = {
  kind: 'alert_source',
  icon: IconWebhook,
  singular: { en: 'Alert source', de: 'Alarmquelle' },
  plural: { en: 'Alert sources', de: 'Alarmquellen' },
  newLabel: { en: 'New alert source', de: 'Neue Alarmquelle' },
  empty: {
    en: 'Each tool that sends alerts gets a source, with an address and a token of its own.',
    de: 'Jedes Werkzeug, das Alarme sendet, bekommt eine Quelle mit eigener Adresse und eigenem Token.',
  },
  ...standardRoutes('/monitoring/sources'),
  columns: ['title', 'team', 'token_until'],
  formFields: ['title', 'team'],
  alwaysShownFields: ['token_until'],
  listHeader: MonitoringNav,
  topSections: [SourceSetup],
};

const rules: KindConfig = {
  kind: 'alert_rule',
  icon: IconFilter,
  singular: { en: 'Alert rule', de: 'Alarmregel' },
  plural: { en: 'Alert rules', de: 'Alarmregeln' },
  newLabel: { en: 'New alert rule', de: 'Neue Alarmregel' },
  empty: {
    en: 'Alerts find their asset and service by name. A rule says it where the names differ, and can set severity and team.',
    de: 'Alarme finden Asset und Service am Namen. Eine Regel hilft, wo die Namen abweichen, und kann Schwere und Team setzen.',
  },
  ...standardRoutes('/monitoring/rules'),
  columns: ['title', ...classificationFields],
  formFields: ['title', 'rule_when', ...classificationFields],
  alwaysShownFields: ['rule_when'],
  listHeader: MonitoringNav,
};

export const monitoring: Feature = {
  kinds: [alerts, checks, histories, sources, rules, rotas, covers],
  navEntries: [{ ...alerts.list, label: { en: 'Monitoring', de: 'Überwachung' }, icon: alerts.icon, key: 'u' }],
  paletteEntries: [checks, sources, rules, rotas].map(({ list, plural, icon }) => ({ ...list, label: plural, icon })),
  screens: [
    ...[alerts, sources, rules, covers].flatMap((kind) => recordScreens(kind)),
    ...recordScreens(rotas, { list: OnCallScreen }),
    ...recordScreens(checks, { list: ChecksScreen }),
  ],
};
