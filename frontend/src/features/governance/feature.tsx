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
  one: { en: 'Risk', de: 'Risiko' },
  many: { en: 'Risks', de: 'Risiken' },
  newOne: { en: 'New risk', de: 'Neues Risiko' },
  empty: {
    en: 'A risk is what could go wrong, with what could be done about it.',
    de: 'Ein Risiko ist, was schiefgehen könnte, mit dem, was sich dagegen tun ließe.',
  },
  ...standardRoutes('/governance/risks'),
  asks: ['title', 'likelihood', 'risk_impact', 'owner', 'service', 'risk_loss', 'risk_rate'],
  columns: ['number', 'title', 'status', 'likelihood', 'risk_impact', 'owner'],
  filters: ['owner', 'service'],
  shows: ['cause', 'risk_event', 'risk_effect', 'risk_loss', 'risk_rate', 'controls', 'review_on'],
  apart: ['chosen_alternative'],
  foremost: [RiskAlternatives, RelatedControls],
  imported: true,
};

const alternatives: KindConfig = {
  kind: 'risk_alternative',
  icon: IconArrowsSplit,
  one: { en: 'Alternative', de: 'Alternative' },
  many: { en: 'Alternatives', de: 'Alternativen' },
  newOne: { en: 'New alternative', de: 'Neue Alternative' },
  empty: {
    en: 'Alternatives are added and compared on the page of their risk.',
    de: 'Alternativen werden auf der Seite ihres Risikos ergänzt und verglichen.',
  },
  ...standardRoutes('/governance/alternatives'),
  columns: ['title', 'of_risk', 'alternative_cost'],
  shows: ['alternative_cost', 'risk_loss', 'risk_rate'],
};

const controls: KindConfig = {
  kind: 'control',
  icon: IconShieldCheck,
  one: { en: 'Control', de: 'Kontrolle' },
  many: { en: 'Controls', de: 'Kontrollen' },
  newOne: { en: 'New control', de: 'Neue Kontrolle' },
  empty: {
    en: 'A control is what you do to keep a risk small or to meet a requirement.',
    de: 'Eine Kontrolle ist, was Sie tun, um ein Risiko klein zu halten oder eine Anforderung zu erfüllen.',
  },
  ...standardRoutes('/governance/controls'),
  asks: ['title', 'owner', 'serves', 'indicator', 'test_months', 'maturity', 'maturity_aim'],
  columns: ['number', 'title', 'serves', 'maturity', 'owner'],
  filters: ['owner', 'maturity'],
  shows: ['serves', 'indicator', 'test_method', 'test_months', 'maturity_aim', 'lowers', 'lowers_steps'],
  apart: ['noted_result'],
  foremost: [ControlEvidence],
  imported: true,
};

const evidence: KindConfig = {
  kind: 'evidence',
  icon: IconFileCheck,
  one: { en: 'Evidence', de: 'Nachweis' },
  many: { en: 'Evidence', de: 'Nachweise' },
  newOne: { en: 'New evidence', de: 'Neuer Nachweis' },
  empty: {
    en: 'Evidence is added on the page of its control.',
    de: 'Nachweise werden auf der Seite ihrer Kontrolle ergänzt.',
  },
  ...standardRoutes('/governance/evidence'),
  columns: ['title', 'of_control', 'test_result', 'tested_on'],
  shows: ['valid_until'],
};

const accesses: KindConfig = {
  kind: 'access',
  icon: IconKey,
  one: { en: 'Access', de: 'Zugriff' },
  many: { en: 'Accesses', de: 'Zugriffe' },
  newOne: { en: 'New access', de: 'Neuer Zugriff' },
  empty: {
    en: 'Who has which right. Name the rights under Access rights first; then they can be requested here.',
    de: 'Wer welches Recht hat. Legen Sie zuerst Zugriffsrechte an; dann lassen sie sich hier beantragen.',
  },
  ...standardRoutes('/governance/accesses'),
  asks: ['access_holder', 'of_right', 'valid_until', 'description'],
  columns: ['number', 'title', 'status', 'valid_until'],
  filters: ['status', 'access_holder', 'of_right'],
  apart: ['access_reviews'],
  shows: ['valid_until'],
  imported: true,
};

const rights: KindConfig = {
  kind: 'access_right',
  icon: IconLockAccess,
  one: { en: 'Access right', de: 'Zugriffsrecht' },
  many: { en: 'Access rights', de: 'Zugriffsrechte' },
  newOne: { en: 'New access right', de: 'Neues Zugriffsrecht' },
  empty: {
    en: 'A right in a service or on an asset. Its owner approves and reviews; its team grants and takes away.',
    de: 'Ein Recht in einem Service oder an einem Asset. Wer es verantwortet, genehmigt und prüft; sein Team erteilt und entzieht.',
  },
  ...standardRoutes('/governance/rights'),
  asks: ['title', 'service', 'of_asset', 'owner', 'team', 'excludes'],
  columns: ['title', 'service', 'of_asset', 'owner'],
  shows: ['team', 'excludes'],
  foremost: [AccessHolders],
  imported: true,
};

const reviews: KindConfig = {
  kind: 'access_review',
  icon: IconUserCheck,
  one: { en: 'Access review', de: 'Zugriffsprüfung' },
  many: { en: 'Access reviews', de: 'Zugriffsprüfungen' },
  newOne: { en: 'New access review', de: 'Neue Zugriffsprüfung' },
  empty: {
    en: 'A review asks the owners of rights who still needs them, for one service or for all.',
    de: 'Eine Prüfung fragt die Verantwortlichen, wer ihre Rechte noch braucht, für einen Service oder für alle.',
  },
  ...standardRoutes('/governance/reviews'),
  asks: ['title', 'due_on', 'owner', 'service'],
  columns: ['title', 'status', 'due_on', 'owner'],
  foremost: [AccessReview],
};

const audits: KindConfig = {
  kind: 'audit',
  icon: IconZoomCheck,
  one: { en: 'Audit', de: 'Audit' },
  many: { en: 'Audits', de: 'Audits' },
  newOne: { en: 'New audit', de: 'Neues Audit' },
  empty: {
    en: 'An audit names a period and controls, draws samples, and gives the auditor one file.',
    de: 'Ein Audit nennt Zeitraum und Kontrollen, zieht Stichproben und gibt der Prüfstelle eine Datei.',
  },
  ...standardRoutes('/governance/audits'),
  asks: ['title', 'audited_from', 'audited_until', 'owner', 'auditor', 'controls', 'sample_lists', 'sample_seed'],
  initial: { sample_lists: ['change', 'access'] },
  columns: ['number', 'title', 'status', 'audited_until', 'owner'],
  shows: ['controls', 'sample_lists', 'sample_size', 'sample_seed'],
  foremost: [AuditDetails, RelatedControls],
  beside: () => <ListButton of="finding" />,
};

const findings: KindConfig = {
  kind: 'finding',
  icon: IconFlag,
  one: { en: 'Finding', de: 'Feststellung' },
  many: { en: 'Findings', de: 'Feststellungen' },
  newOne: { en: 'New finding', de: 'Neue Feststellung' },
  empty: {
    en: 'What an audit found. It closes once its tasks are done.',
    de: 'Was ein Audit ergab. Sie wird geschlossen, wenn ihre Aufgaben erledigt sind.',
  },
  ...standardRoutes('/governance/findings'),
  columns: ['number', 'title', 'status', 'finding_grade', 'due_on', 'owner'],
  shows: ['due_on'],
};

const policies: KindConfig = {
  kind: 'policy',
  icon: IconFileCertificate,
  one: { en: 'Policy', de: 'Richtlinie' },
  many: { en: 'Policies', de: 'Richtlinien' },
  newOne: { en: 'New policy', de: 'Neue Richtlinie' },
  empty: {
    en: 'A policy is published in versions, and its readers confirm each one.',
    de: 'Eine Richtlinie erscheint in Fassungen, und jede wird als gelesen bestätigt.',
  },
  ...standardRoutes('/governance/policies'),
  asks: ['title', 'policy_text', 'owner', 'review_on', 'must_read_teams', 'must_read'],
  columns: ['number', 'title', 'review_on', 'owner'],
  shows: ['policy_text', 'must_read_teams', 'must_read', 'review_on'],
  foremost: [PolicyVersions],
};

const obligations: KindConfig = {
  kind: 'obligation',
  icon: IconGavel,
  one: { en: 'Obligation', de: 'Pflicht' },
  many: { en: 'Obligations', de: 'Pflichten' },
  newOne: { en: 'New obligation', de: 'Neue Pflicht' },
  empty: {
    en: 'What a law or a contract demands, with the controls and policies that serve it.',
    de: 'Was Gesetz oder Vertrag verlangen, mit den Kontrollen und Richtlinien, die dem dienen.',
  },
  ...standardRoutes('/governance/obligations'),
  asks: ['title', 'obligation_basis', 'clause', 'owner', 'review_on', 'controls', 'policies'],
  columns: ['title', 'clause', 'controls', 'review_on', 'owner'],
  shows: ['controls', 'policies', 'review_on'],
  foremost: [RelatedControls],
  imported: true,
};

const processing: KindConfig = {
  kind: 'processing',
  icon: IconDatabase,
  one: { en: 'Processing activity', de: 'Verarbeitung' },
  many: { en: 'Processing activities', de: 'Verarbeitungen' },
  newOne: { en: 'New processing activity', de: 'Neue Verarbeitung' },
  empty: {
    en: 'The register of what is done with personal data, and why.',
    de: 'Das Verzeichnis dessen, was mit personenbezogenen Daten geschieht, und wozu.',
  },
  ...standardRoutes('/governance/processing'),
  asks: [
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
  foremost: [RelatedControls],
  imported: true,
};

const breaches: KindConfig = {
  kind: 'data_breach',
  icon: IconShieldExclamation,
  one: { en: 'Data breach', de: 'Datenpanne' },
  many: { en: 'Data breaches', de: 'Datenpannen' },
  newOne: { en: 'New data breach', de: 'Neue Datenpanne' },
  empty: {
    en: 'An incident with personal data. The authority is to be told within 72 hours.',
    de: 'Ein Vorfall mit personenbezogenen Daten. Die Behörde ist binnen 72 Stunden zu informieren.',
  },
  ...standardRoutes('/governance/breaches'),
  asks: ['title', 'aware_at', 'of_incident', 'data_subjects', 'data_categories', 'description'],
  columns: ['number', 'title', 'status', 'report_by', 'owner'],
  shows: ['people_told_at'],
  apart: ['report_by'],
  foremost: [BreachDeadline],
};

const retention: KindConfig = {
  kind: 'retention_rule',
  icon: IconEraser,
  one: { en: 'Retention rule', de: 'Löschregel' },
  many: { en: 'Retention rules', de: 'Löschregeln' },
  newOne: { en: 'New retention rule', de: 'Neue Löschregel' },
  empty: {
    en: 'How long closed records keep their texts and files. Nothing goes without a dry run.',
    de: 'Wie lange geschlossene Einträge ihre Texte und Dateien behalten. Nichts geht ohne Probelauf.',
  },
  ...standardRoutes('/governance/retention'),
  asks: ['title', 'retained_list', 'retained_months', 'owner', 'review_on'],
  initial: { retained_list: 'incident' },
  columns: ['title', 'retained_list', 'retained_months'],
  foremost: [RetentionRulePanel],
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
].map((kind) => ({ ...kind, head: GovernanceNav }));

export const governance: Feature = {
  kinds,
  places: [{ to: paths.heatMap, label: { en: 'Governance', de: 'Governance' }, icon: IconScale, key: 'o' }],
  innerPlaces: [
    ...kinds.map(({ list, many, icon }) => ({ ...list, label: many, icon })),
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
