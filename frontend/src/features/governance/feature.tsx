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
  IconLockAccess,
  IconScale,
  IconShieldCheck,
  IconShieldExclamation,
  IconUserCheck,
  IconZoomCheck,
} from '@tabler/icons-react';
import { standardRoutes, type Feature, type KindConfig } from '@/records/feature';
import { ListButton } from '@/records/page/ListButton';
import { recordScreens } from '@/records/page/screens';
import { RiskAlternatives } from './RiskAlternatives';
import { AuditDetails } from './AuditDetails';
import { ControlEvidence, RelatedControls, ControlsScreen } from './Controls';
import { CoverageScreen } from './Coverage';
import { BreachDeadline } from './BreachDeadline';
import { HeatMapScreen } from './HeatMap';
import { AccessHolders } from './AccessHolders';
import { PolicyVersions } from './PolicyVersions';
import { PrivacyScreen } from './Privacy';
import { RetentionRulePanel } from './RetentionRulePanel';
import { AccessReview } from './AccessReview';
import { paths, GovernanceNav } from './GovernanceNav';

const risks: KindConfig = {
  kind: 'risk',
  icon: IconFlame,
  singular: { en: 'Risk', de: 'Risiko' },
  plural: { en: 'Risks', de: 'Risiken' },
  newLabel: { en: 'New risk', de: 'Neues Risiko' },
  empty: {
    en: 'A risk is what could go wrong, with what could be done about it.',
    de: 'Ein Risiko ist, was schiefgehen könnte, mit dem, was sich dagegen tun ließe.',
  },
  ...standardRoutes('/governance/risks'),
  formFields: ['title', 'likelihood', 'risk_impact', 'owner', 'service', 'risk_loss', 'risk_rate'],
  columns: ['number', 'title', 'status', 'likelihood', 'risk_impact', 'owner'],
  filters: ['owner', 'service'],
  alwaysShownFields: ['cause', 'risk_event', 'risk_effect', 'risk_loss', 'risk_rate', 'controls', 'review_on'],
  sectionFields: ['chosen_alternative'],
  topSections: [RiskAlternatives, RelatedControls],
  imported: true,
};

const alternatives: KindConfig = {
  kind: 'risk_alternative',
  icon: IconArrowsSplit,
  singular: { en: 'Alternative', de: 'Alternative' },
  plural: { en: 'Alternatives', de: 'Alternativen' },
  newLabel: { en: 'New alternative', de: 'Neue Alternative' },
  empty: {
    en: 'Alternatives are added and compared on the page of their risk.',
    de: 'Alternativen werden auf der Seite ihres Risikos ergänzt und verglichen.',
  },
  ...standardRoutes('/governance/alternatives'),
  columns: ['title', 'of_risk', 'alternative_cost'],
  alwaysShownFields: ['alternative_cost', 'risk_loss', 'risk_rate'],
};

const controls: KindConfig = {
  kind: 'control',
  icon: IconShieldCheck,
  singular: { en: 'Control', de: 'Kontrolle' },
  plural: { en: 'Controls', de: 'Kontrollen' },
  newLabel: { en: 'New control', de: 'Neue Kontrolle' },
  empty: {
    en: 'A control is what you do to keep a risk small or to meet a requirement.',
    de: 'Eine Kontrolle ist, was Sie tun, um ein Risiko klein zu halten oder eine Anforderung zu erfüllen.',
  },
  ...standardRoutes('/governance/controls'),
  formFields: ['title', 'owner', 'serves', 'indicator', 'test_months', 'maturity', 'maturity_aim'],
  columns: ['number', 'title', 'serves', 'maturity', 'owner'],
  filters: ['owner', 'maturity'],
  alwaysShownFields: ['serves', 'indicator', 'test_method', 'test_months', 'maturity_aim', 'lowers', 'lowers_steps'],
  sectionFields: ['noted_result'],
  topSections: [ControlEvidence],
  imported: true,
};

const evidence: KindConfig = {
  kind: 'evidence',
  icon: IconFileCheck,
  singular: { en: 'Evidence', de: 'Nachweis' },
  plural: { en: 'Evidence', de: 'Nachweise' },
  newLabel: { en: 'New evidence', de: 'Neuer Nachweis' },
  empty: {
    en: 'Evidence is added on the page of its control.',
    de: 'Nachweise werden auf der Seite ihrer Kontrolle ergänzt.',
  },
  ...standardRoutes('/governance/evidence'),
  columns: ['title', 'of_control', 'test_result', 'tested_on'],
  alwaysShownFields: ['valid_until'],
};

const accesses: KindConfig = {
  kind: 'access',
  icon: IconKey,
  singular: { en: 'Access', de: 'Zugriff' },
  plural: { en: 'Accesses', de: 'Zugriffe' },
  newLabel: { en: 'New access', de: 'Neuer Zugriff' },
  empty: {
    en: 'Who has which right. Name the rights under Access rights first; then they can be requested here.',
    de: 'Wer welches Recht hat. Legen Sie zuerst Zugriffsrechte an; dann lassen sie sich hier beantragen.',
  },
  ...standardRoutes('/governance/accesses'),
  formFields: ['access_holder', 'of_right', 'valid_until', 'description'],
  columns: ['number', 'title', 'status', 'valid_until'],
  filters: ['status', 'access_holder', 'of_right'],
  sectionFields: ['access_reviews'],
  alwaysShownFields: ['valid_until'],
  imported: true,
};

const rights: KindConfig = {
  kind: 'access_right',
  icon: IconLockAccess,
  singular: { en: 'Access right', de: 'Zugriffsrecht' },
  plural: { en: 'Access rights', de: 'Zugriffsrechte' },
  newLabel: { en: 'New access right', de: 'Neues Zugriffsrecht' },
  empty: {
    en: 'A right in a service or on an asset. Its owner approves and reviews; its team grants and takes away.',
    de: 'Ein Recht in einem Service oder an einem Asset. Wer es verantwortet, genehmigt und prüft; sein Team erteilt und entzieht.',
  },
  ...standardRoutes('/governance/rights'),
  formFields: ['title', 'service', 'of_asset', 'owner', 'team', 'excludes'],
  columns: ['title', 'service', 'of_asset', 'owner'],
  alwaysShownFields: ['team', 'excludes'],
  topSections: [AccessHolders],
  imported: true,
};

const reviews: KindConfig = {
  kind: 'access_review',
  icon: IconUserCheck,
  singular: { en: 'Access review', de: 'Zugriffsprüfung' },
  plural: { en: 'Access reviews', de: 'Zugriffsprüfungen' },
  newLabel: { en: 'New access review', de: 'Neue Zugriffsprüfung' },
  empty: {
    en: 'A review asks the owners of rights who still needs them, for one service or for all.',
    de: 'Eine Prüfung fragt die Verantwortlichen, wer ihre Rechte noch braucht, für einen Service oder für alle.',
  },
  ...standardRoutes('/governance/reviews'),
  formFields: ['title', 'due_on', 'owner', 'service'],
  columns: ['title', 'status', 'due_on', 'owner'],
  topSections: [AccessReview],
};

const audits: KindConfig = {
  kind: 'audit',
  icon: IconZoomCheck,
  singular: { en: 'Audit', de: 'Audit' },
  plural: { en: 'Audits', de: 'Audits' },
  newLabel: { en: 'New audit', de: 'Neues Audit' },
  empty: {
    en: 'An audit names a period and controls, draws samples, and gives the auditor one file.',
    de: 'Ein Audit nennt Zeitraum und Kontrollen, zieht Stichproben und gibt der Prüfstelle eine Datei.',
  },
  ...standardRoutes('/governance/audits'),
  formFields: ['title', 'audited_from', 'audited_until', 'owner', 'auditor', 'controls', 'sample_lists', 'sample_seed'],
  initial: { sample_lists: ['change', 'access'] },
  columns: ['number', 'title', 'status', 'audited_until', 'owner'],
  alwaysShownFields: ['controls', 'sample_lists', 'sample_size', 'sample_seed'],
  topSections: [AuditDetails, RelatedControls],
  listActions: () => <ListButton kind="finding" />,
};

const findings: KindConfig = {
  kind: 'finding',
  icon: IconFlag,
  singular: { en: 'Finding', de: 'Feststellung' },
  plural: { en: 'Findings', de: 'Feststellungen' },
  newLabel: { en: 'New finding', de: 'Neue Feststellung' },
  empty: {
    en: 'What an audit found. It closes once its tasks are done.',
    de: 'Was ein Audit ergab. Sie wird geschlossen, wenn ihre Aufgaben erledigt sind.',
  },
  ...standardRoutes('/governance/findings'),
  columns: ['number', 'title', 'status', 'finding_grade', 'due_on', 'owner'],
  alwaysShownFields: ['due_on'],
};

const policies: KindConfig = {
  kind: 'policy',
  icon: IconFileCertificate,
  singular: { en: 'Policy', de: 'Richtlinie' },
  plural: { en: 'Policies', de: 'Richtlinien' },
  newLabel: { en: 'New policy', de: 'Neue Richtlinie' },
  empty: {
    en: 'A policy is published in versions, and its readers confirm each one.',
    de: 'Eine Richtlinie erscheint in Fassungen, und jede wird als gelesen bestätigt.',
  },
  ...standardRoutes('/governance/policies'),
  formFields: ['title', 'policy_text', 'owner', 'review_on', 'must_read_teams', 'must_read'],
  columns: ['number', 'title', 'review_on', 'owner'],
  alwaysShownFields: ['policy_text', 'must_read_teams', 'must_read', 'review_on'],
  topSections: [PolicyVersions],
};

const obligations: KindConfig = {
  kind: 'obligation',
  icon: IconGavel,
  singular: { en: 'Obligation', de: 'Pflicht' },
  plural: { en: 'Obligations', de: 'Pflichten' },
  newLabel: { en: 'New obligation', de: 'Neue Pflicht' },
  empty: {
    en: 'What a law or a contract demands, with the controls and policies that serve it.',
    de: 'Was Gesetz oder Vertrag verlangen, mit den Kontrollen und Richtlinien, die dem dienen.',
  },
  ...standardRoutes('/governance/obligations'),
  formFields: ['title', 'obligation_basis', 'clause', 'owner', 'review_on', 'controls', 'policies'],
  columns: ['title', 'clause', 'controls', 'review_on', 'owner'],
  alwaysShownFields: ['controls', 'policies', 'review_on'],
  topSections: [RelatedControls],
  imported: true,
};

const processing: KindConfig = {
  kind: 'processing',
  icon: IconDatabase,
  singular: { en: 'Processing activity', de: 'Verarbeitung' },
  plural: { en: 'Processing activities', de: 'Verarbeitungen' },
  newLabel: { en: 'New processing activity', de: 'Neue Verarbeitung' },
  empty: {
    en: 'The register of what is done with personal data, and why.',
    de: 'Das Verzeichnis dessen, was mit personenbezogenen Daten geschieht, und wozu.',
  },
  ...standardRoutes('/governance/processing'),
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
  kind: 'data_breach',
  icon: IconShieldExclamation,
  singular: { en: 'Data breach', de: 'Datenpanne' },
  plural: { en: 'Data breaches', de: 'Datenpannen' },
  newLabel: { en: 'New data breach', de: 'Neue Datenpanne' },
  empty: {
    en: 'An incident with personal data. The authority is to be told within 72 hours.',
    de: 'Ein Vorfall mit personenbezogenen Daten. Die Behörde ist binnen 72 Stunden zu informieren.',
  },
  ...standardRoutes('/governance/breaches'),
  formFields: ['title', 'aware_at', 'of_incident', 'data_subjects', 'data_categories', 'description'],
  columns: ['number', 'title', 'status', 'report_by', 'owner'],
  alwaysShownFields: ['people_told_at'],
  sectionFields: ['report_by'],
  topSections: [BreachDeadline],
};

const retention: KindConfig = {
  kind: 'retention_rule',
  icon: IconEraser,
  singular: { en: 'Retention rule', de: 'Löschregel' },
  plural: { en: 'Retention rules', de: 'Löschregeln' },
  newLabel: { en: 'New retention rule', de: 'Neue Löschregel' },
  empty: {
    en: 'How long closed records keep their texts and files. Nothing goes without a dry run.',
    de: 'Wie lange geschlossene Einträge ihre Texte und Dateien behalten. Nichts geht ohne Probelauf.',
  },
  ...standardRoutes('/governance/retention'),
  formFields: ['title', 'retained_list', 'retained_months', 'owner', 'review_on'],
  initial: { retained_list: 'incident' },
  columns: ['title', 'retained_list', 'retained_months'],
  topSections: [RetentionRulePanel],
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
].map((kind) => ({ ...kind, listHeader: GovernanceNav }));

export const governance: Feature = {
  kinds,
  navEntries: [{ to: paths.heatMap, label: { en: 'Governance', de: 'Governance' }, icon: IconScale, key: 'o' }],
  paletteEntries: [
    ...kinds.map(({ list, plural, icon }) => ({ ...list, label: plural, icon })),
    {
      to: paths.coverage,
      label: { en: 'Coverage of COBIT, ISO 27001, ITIL', de: 'Abdeckung von COBIT, ISO 27001, ITIL' },
      icon: IconScale,
    },
    { to: paths.privacy, label: { en: 'Privacy', de: 'Datenschutz' }, icon: IconEraser },
  ],
  screens: [
    { path: paths.heatMap, show: HeatMapScreen },
    { path: paths.standing, show: ControlsScreen },
    { path: paths.coverage, show: CoverageScreen },
    { path: paths.privacy, show: PrivacyScreen },
    ...kinds.flatMap((kind) => recordScreens(kind)),
  ],
};
