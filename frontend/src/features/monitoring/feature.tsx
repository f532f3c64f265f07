import { IconActivityHeartbeat, IconFilter, IconRadar, IconWebhook } from '@tabler/icons-react';
import { type Feature, type KindConfig, listEntry, standardKind } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';
import { recordScreens } from '@/records/page/screens';
import { covers, rotas } from './rotas';

const { CheckResults, ChecksScreen, MonitoringNav, OnCallScreen, SourceSetup } = lazyComponents(
  () => import('./components'),
);

const classificationFields = ['severity', 'service', 'alert_asset', 'team'];

const alerts: KindConfig = {
  kind: 'alert',
  icon: IconActivityHeartbeat,
  texts: (t) => t.kinds.alert,
  list: { to: '/monitoring' },
  page: '/monitoring/alerts/$id',
  columns: ['title', 'status', 'severity', 'start', 'of_incident', 'silenced_by'],
  filters: ['severity', 'service', 'team'],
  sectionFields: ['alert_series', 'alert_group', 'handling'],
  listHeader: MonitoringNav,
};

const checks: KindConfig = {
  ...standardKind('check', IconRadar, '/monitoring/checks'),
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
  texts: (t) => t.kinds.check_history,
  list: checks.list,
  page: checks.list.to,
};

const sources: KindConfig = {
  ...standardKind('alert_source', IconWebhook, '/monitoring/sources'),
  columns: ['title', 'team', 'token_until'],
  formFields: ['title', 'team'],
  alwaysShownFields: ['token_until'],
  listHeader: MonitoringNav,
  topSections: [SourceSetup],
};

const rules: KindConfig = {
  ...standardKind('alert_rule', IconFilter, '/monitoring/rules'),
  columns: ['title', ...classificationFields],
  formFields: ['title', 'rule_when', ...classificationFields],
  alwaysShownFields: ['rule_when'],
  listHeader: MonitoringNav,
};

export const monitoring: Feature = {
  module: 'monitoring',
  kinds: [alerts, checks, histories, sources, rules, rotas, covers],
  navEntries: [
    {
      ...alerts.list,
      label: (t) => t.navigation.monitoring,
      synonyms: (t) => t.synonyms.screens.monitoring,
      icon: alerts.icon,
      group: 'operations',
      usedWith: ['alert.edit', 'rota.edit'],
      key: 'u',
    },
  ],
  paletteEntries: [checks, sources, rules, rotas].map(listEntry),
  screens: [
    ...[alerts, sources, rules, covers].flatMap((kind) => recordScreens(kind)),
    ...recordScreens(rotas, { list: OnCallScreen }),
    ...recordScreens(checks, { list: ChecksScreen }),
  ],
};
