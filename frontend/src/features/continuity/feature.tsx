import { IconFirstAidKit, IconHourglass, IconLifebuoy, IconPhoneCall, IconPlugConnectedX } from '@tabler/icons-react';
import { ContinuityNav } from '@/entities/continuity/ContinuityNav';
import { type Feature, type KindConfig, listEntry, standardKind } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';
import { recordScreens } from '@/records/page/screens';
import { impactFields } from './impactGrades';

const { ContactsScreen, EmergencyPackScreen, ImpactAnalysis, OfflineScreen, OverviewScreen } = lazyComponents(
  () => import('./components'),
);

const analysisFields = ['service', 'bia_asset', 'rto_minutes', 'rpo_minutes', 'bia_needs', 'hourly_loss'];

const analyses: KindConfig = {
  ...standardKind('bia', IconHourglass, '/continuity/analyses'),
  columns: ['number', 'title', 'service', 'rto_minutes', 'rpo_minutes', 'owner'],
  formFields: ['title', ...analysisFields, 'least_service'],
  alwaysShownFields: analysisFields,
  sectionFields: impactFields,
  listHeader: ContinuityNav,
  topSections: [ImpactAnalysis],
};

const roles: KindConfig = {
  ...standardKind('plan_role', IconPhoneCall, '/continuity/contacts'),
  formFields: ['title', 'held_by', 'role_deputy', 'called_by', 'hotline'],
  alwaysShownFields: ['hotline'],
};

export const continuity: Feature = {
  module: 'continuity',
  kinds: [analyses, roles],
  navEntries: [
    {
      to: '/continuity',
      label: (t) => t.navigation.continuity,
      synonyms: (t) => t.synonyms.screens.continuity,
      icon: IconLifebuoy,
      group: 'top',
      key: 'n',
    },
  ],
  paletteEntries: [
    listEntry(analyses),
    {
      ...roles.list,
      label: (t) => t.navigation.callTree,
      synonyms: (t) => t.synonyms.screens.callTree,
      icon: roles.icon,
    },
    {
      to: '/continuity/pack',
      label: (t) => t.navigation.emergencyPack,
      synonyms: (t) => t.synonyms.screens.emergencyPack,
      icon: IconFirstAidKit,
    },
    {
      to: '/continuity/cut-off',
      label: (t) => t.navigation.outageMode,
      synonyms: (t) => t.synonyms.screens.outageMode,
      icon: IconPlugConnectedX,
    },
  ],
  screens: [
    { path: '/continuity', show: OverviewScreen },
    { path: '/continuity/pack', show: EmergencyPackScreen },
    { path: '/continuity/cut-off', show: OfflineScreen },
    ...recordScreens(analyses),
    ...recordScreens(roles, { list: ContactsScreen }),
  ],
};
