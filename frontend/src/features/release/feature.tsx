import { IconPackages } from '@tabler/icons-react';
import { ChangeNav } from '@/entities/change/ChangeNav';
import { listEntry, standardKind, type Feature, type KindConfig } from '@/records/feature';
import { recordScreens } from '@/records/page/screens';
import { GenerateReleaseNotes } from './GenerateReleaseNotes';

const releases: KindConfig = {
  ...standardKind('release', IconPackages, '/releases'),
  inNewMenu: true,
  columns: ['number', 'title', 'status', 'owner', 'services', 'start', 'changedAt'],
  formFields: ['title', 'owner', 'team', 'description', 'services', 'changes', 'fixes', 'start', 'end'],
  paired: ['start'],
  checklistIn: 'deploy',
  sections: [GenerateReleaseNotes],
  listHeader: ChangeNav,
  imported: true,
};

export const release: Feature = {
  module: 'changes',
  kinds: [releases],
  navEntries: [{ ...listEntry(releases), group: 'changes', usedWith: ['release.edit'] }],
  screens: recordScreens(releases),
};
