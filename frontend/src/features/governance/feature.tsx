import {
  IconArrowsSplit,
  IconDatabase,
  IconEraser,
  IconFileCertificate,
  IconFileCheck,
  IconFlag,
  IconFlame,
  IconGavel,
  IconKey,
  IconListCheck,
  IconLockAccess,
  IconScale,
  IconShieldCheck,
  IconShieldExclamation,
  IconUserCheck,
  IconZoomCheck,
} from '@tabler/icons-react';
import { type Feature, type KindConfig, listEntry, standardKind } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';
import { ListButton } from '@/records/page/ListButton';
import { recordScreens } from '@/records/page/screens';
import { paths, GovernanceNav } from './GovernanceNav';

const {
  AccessHolders,
  AccessReview,
  AuditDetails,
  BreachDeadline,
  ControlEvidence,
  ControlsScreen,
  CoverageScreen,
  HeatMapScreen,
  PolicyVersions,
  PrivacyProgress,
  PrivacyScreen,
  PrivacyTaskPanel,
  RelatedControls,
  RetentionRulePanel,
  RiskAlternatives,
  SoaScreen,
  UnattendedRetention,
} = lazyComponents(() => import('./components'));

const risks: KindConfig = {
  ...standardKind('risk', IconFlame, '/governance/risks'),
  formFields: ['title', 'likelihood', 'risk_impact', 'owner', 'service', 'risk_loss', 'currency', 'risk_rate'],
  columns: ['number', 'title', 'status', 'likelihood', 'risk_impact', 'owner'],
  filters: ['owner', 'service'],
  alwaysShownFields: ['cause', 'risk_event', 'risk_effect', 'risk_loss', 'risk_rate', 'controls', 'review_on'],
  sectionFields: ['chosen_alternative'],
  topSections: [RiskAlternatives, RelatedControls],
  imported: true,
};

const alternatives: KindConfig = {
  ...standardKind('risk_alternative', IconArrowsSplit, '/governance/alternatives'),
  columns: ['title', 'of_risk', 'alternative_cost'],
  alwaysShownFields: ['alternative_cost', 'risk_loss', 'risk_rate'],
};

const controls: KindConfig = {
  ...standardKind('control', IconShieldCheck, '/governance/controls'),
  formFields: ['title', 'owner', 'serves', 'indicator', 'test_months', 'maturity', 'maturity_aim'],
  columns: ['number', 'title', 'serves', 'maturity', 'owner'],
  filters: ['owner', 'maturity'],
  alwaysShownFields: ['serves', 'indicator', 'test_method', 'test_months', 'maturity_aim', 'lowers', 'lowers_steps'],
  sectionFields: ['noted_result'],
  topSections: [ControlEvidence],
  imported: true,
};

const evidence: KindConfig = {
  ...standardKind('evidence', IconFileCheck, '/governance/evidence'),
  columns: ['title', 'of_control', 'test_result', 'tested_on'],
  alwaysShownFields: ['valid_until'],
};

const accesses: KindConfig = {
  ...standardKind('access', IconKey, '/governance/accesses'),
  formFields: ['access_holder', 'of_right', 'valid_until', 'description'],
  columns: ['number', 'title', 'status', 'valid_until'],
  filters: ['status', 'access_holder', 'of_right'],
  sectionFields: ['access_reviews'],
  alwaysShownFields: ['valid_until'],
  imported: true,
};

const rights: KindConfig = {
  ...standardKind('access_right', IconLockAccess, '/governance/rights'),
  formFields: ['title', 'service', 'of_asset', 'owner', 'team', 'excludes'],
  columns: ['title', 'service', 'of_asset', 'owner'],
  alwaysShownFields: ['team', 'excludes'],
  topSections: [AccessHolders],
  imported: true,
};

const reviews: KindConfig = {
  ...standardKind('access_review', IconUserCheck, '/governance/reviews'),
  formFields: ['title', 'due_on', 'owner', 'service'],
  columns: ['title', 'status', 'due_on', 'owner'],
  topSections: [AccessReview],
};

const audits: KindConfig = {
  ...standardKind('audit', IconZoomCheck, '/governance/audits'),
  formFields: ['title', 'audited_from', 'audited_until', 'owner', 'auditor', 'controls', 'sample_lists', 'sample_seed'],
  initial: { sample_lists: ['change', 'access'] },
  columns: ['number', 'title', 'status', 'audited_until', 'owner'],
  alwaysShownFields: ['controls', 'sample_lists', 'sample_size', 'sample_seed'],
  topSections: [AuditDetails, RelatedControls],
  listActions: () => <ListButton kind="finding" />,
};

const findings: KindConfig = {
  ...standardKind('finding', IconFlag, '/governance/findings'),
  columns: ['number', 'title', 'status', 'finding_grade', 'due_on', 'owner'],
  alwaysShownFields: ['due_on'],
};

const policies: KindConfig = {
  ...standardKind('policy', IconFileCertificate, '/governance/policies'),
  formFields: ['title', 'policy_text', 'owner', 'review_on', 'must_read_teams', 'must_read'],
  columns: ['number', 'title', 'review_on', 'owner'],
  alwaysShownFields: ['policy_text', 'must_read_teams', 'must_read', 'review_on'],
  topSections: [PolicyVersions],
};

const obligations: KindConfig = {
  ...standardKind('obligation', IconGavel, '/governance/obligations'),
  formFields: ['title', 'obligation_basis', 'clause', 'owner', 'review_on', 'controls', 'policies'],
  columns: ['title', 'clause', 'controls', 'review_on', 'owner'],
  alwaysShownFields: ['controls', 'policies', 'review_on'],
  topSections: [RelatedControls],
  imported: true,
};

const processing: KindConfig = {
  ...standardKind('processing', IconDatabase, '/governance/processing'),
  formFields: [
    'title',
    'processing_purpose',
    'legal_basis',
    'data_subjects',
    'data_categories',
    'data_recipients',
    'data_kept_for',
    'owner',
  ],
  columns: ['title', 'processing_purpose', 'legal_basis', 'owner'],
  topSections: [RelatedControls],
  imported: true,
};

const breaches: KindConfig = {
  ...standardKind('data_breach', IconShieldExclamation, '/governance/breaches'),
  formFields: ['title', 'aware_at', 'of_incident', 'data_subjects', 'data_categories', 'description'],
  columns: ['number', 'title', 'status', 'report_by', 'owner'],
  alwaysShownFields: ['people_told_at'],
  sectionFields: ['report_by'],
  topSections: [BreachDeadline],
};

const retention: KindConfig = {
  ...standardKind('retention_rule', IconEraser, '/governance/retention'),
  formFields: ['title', 'retained_list', 'retained_months', 'owner', 'review_on'],
  initial: { retained_list: 'incident' },
  columns: ['title', 'retained_list', 'retained_months'],
  topSections: [RetentionRulePanel, UnattendedRetention],
};

const privacyRequests: KindConfig = {
  kind: 'privacy_request',
  icon: IconEraser,
  texts: (t) => t.kinds.privacy_request,
  list: { to: '/governance/privacy-requests' },
  page: '/governance/privacy-requests/$id',
  columns: ['number', 'title', 'privacy_terms', 'status', 'owner'],
  topSections: [PrivacyProgress],
  listActions: () => <ListButton kind="privacy_task" />,
};

const privacyTasks: KindConfig = {
  kind: 'privacy_task',
  icon: IconEraser,
  texts: (t) => t.kinds.privacy_task,
  list: { to: '/governance/privacy-tasks' },
  page: '/governance/privacy-tasks/$id',
  permanent: true,
  columns: ['title', 'status', 'team', 'assignee'],
  topSections: [PrivacyTaskPanel],
};

const kinds = [
  risks,
  alternatives,
  controls,
  evidence,
  accesses,
  rights,
  reviews,
  audits,
  findings,
  policies,
  obligations,
  processing,
  breaches,
  retention,
  privacyRequests,
  privacyTasks,
].map((kind) => ({ ...kind, listHeader: GovernanceNav }));

/** The records of the Statement of Applicability have pages, but its screen replaces their lists and forms. */
const soaKinds = (['soa', 'soa_entry'] as const).map((kind): KindConfig => ({
  kind,
  icon: IconListCheck,
  texts: (t) => t.kinds[kind],
  list: { to: paths.soa },
  permanent: true,
  sectionFields: ['description'],
  page: `${paths.soa}/${kind === 'soa' ? 'statement' : 'entries'}/$id`,
}));

export const governance: Feature = {
  module: 'governance',
  kinds: [...kinds, ...soaKinds],
  navEntries: [
    {
      to: paths.heatMap,
      label: (t) => t.navigation.governance,
      synonyms: (t) => t.synonyms.screens.governance,
      icon: IconScale,
      group: 'organisation',
      usedWith: ['risk.edit', 'control.edit', 'audit.edit', 'personal_data.search'],
      key: 'o',
    },
  ],
  paletteEntries: [
    ...kinds.map(listEntry),
    {
      to: paths.coverage,
      label: (t) => t.navigation.coverage,
      synonyms: (t) => t.synonyms.screens.coverage,
      icon: IconScale,
    },
    { to: paths.soa, label: (t) => t.soa.title, synonyms: (t) => t.synonyms.screens.soa, icon: IconListCheck },
    {
      to: paths.privacy,
      label: (t) => t.navigation.privacy,
      synonyms: (t) => t.synonyms.screens.privacy,
      icon: IconEraser,
    },
  ],
  screens: [
    { path: paths.heatMap, show: HeatMapScreen },
    { path: paths.standing, show: ControlsScreen },
    { path: paths.coverage, show: CoverageScreen },
    { path: paths.privacy, show: PrivacyScreen },
    { path: paths.soa, show: SoaScreen },
    ...soaKinds.flatMap((kind) => recordScreens(kind).filter(({ path }) => path === kind.page)),
    ...kinds.flatMap((kind) => recordScreens(kind)),
  ],
};
