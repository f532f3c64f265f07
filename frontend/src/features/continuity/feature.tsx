import { IconFirstAidKit, IconHourglass, IconLifebuoy, IconPhoneCall, IconPlugConnectedX } from '@tabler/icons-react';
import { ContinuityNav } from '@/entities/continuity/ContinuityNav';
import { standardRoutes, type Feature, type KindConfig } from '@/records/feature';
import { recordScreens } from '@/records/page/screens';
import { ImpactAnalysis } from './ImpactAnalysis';
import { ContactsScreen } from './ContactsScreen';
import { OfflineScreen } from './OfflineScreen';
import { impactFields } from './ImpactGrid';
import { OverviewScreen } from './OverviewScreen';
import { EmergencyPackScreen } from './EmergencyPackScreen';

const analysisFields = ['service', 'bia_asset', 'rto_minutes', 'rpo_minutes', 'bia_needs', 'hourly_loss'];

const analyses: KindConfig = {
  kind: 'bia',
  icon: IconHourglass,
  singular: { en: 'Impact analysis', de: 'Folgenanalyse' },
  plural: { en: 'Impact analyses', de: 'Folgenanalysen' },
  newLabel: { en: 'New impact analysis', de: 'Neue Folgenanalyse' },
  empty: {
    en: 'Say for a service, an asset or a process what its outage does over time and how soon it has to be back.',
    de: 'Sagen Sie für einen Service, ein Asset oder einen Prozess, was sein Ausfall anrichtet und wie schnell er enden muss.',
  },
  ...standardRoutes('/continuity/analyses'),
  columns: ['number', 'title', 'service', 'rto_minutes', 'rpo_minutes', 'owner'],
  formFields: ['title', ...analysisFields, 'least_service'],
  alwaysShownFields: analysisFields,
  sectionFields: impactFields,
  listHeader: ContinuityNav,
  topSections: [ImpactAnalysis],
};

const roles: KindConfig = {
  kind: 'plan_role',
  icon: IconPhoneCall,
  singular: { en: 'Emergency role', de: 'Notfallrolle' },
  plural: { en: 'Emergency roles', de: 'Notfallrollen' },
  newLabel: { en: 'New emergency role', de: 'Neue Notfallrolle' },
  ...standardRoutes('/continuity/contacts'),
  formFields: ['title', 'held_by', 'role_deputy', 'called_by', 'hotline'],
  alwaysShownFields: ['hotline'],
};

export const continuity: Feature = {
  kinds: [analyses, roles],
  navEntries: [{ to: '/continuity', label: { en: 'Continuity', de: 'Notfall' }, icon: IconLifebuoy, key: 'n' }],
  paletteEntries: [
    { ...analyses.list, label: analyses.plural, icon: analyses.icon },
    { ...roles.list, label: { en: 'Call tree', de: 'Telefonkette' }, icon: roles.icon },
    { to: '/continuity/pack', label: { en: 'Emergency pack', de: 'Notfallmappe' }, icon: IconFirstAidKit },
    { to: '/continuity/cut-off', label: { en: 'Outage mode', de: 'Inselbetrieb' }, icon: IconPlugConnectedX },
  ],
  screens: [
    { path: '/continuity', show: OverviewScreen },
    { path: '/continuity/pack', show: EmergencyPackScreen },
    { path: '/continuity/cut-off', show: OfflineScreen },
    ...recordScreens(analyses),
    ...recordScreens(roles, { list: ContactsScreen }),
  ],
};
