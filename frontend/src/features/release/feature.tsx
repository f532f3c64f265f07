import { IconPackages } from '@tabler/icons-react';
import { ChangeNav } from '@/entities/change/ChangeNav';
import { standardRoutes, type Feature, type KindConfig } from '@/records/feature';
import { recordScreens } from '@/records/page/screens';
import { GenerateReleaseNotes } from './GenerateReleaseNotes';

const releases: KindConfig = {
  kind: 'release',
  icon: IconPackages,
  singular: { en: 'Release', de: 'Release' },
  plural: { en: 'Releases', de: 'Releases' },
  empty: {
    en: 'A release takes changes out together, with its checks and notes.',
    de: 'Ein Release rollt Änderungen gemeinsam aus, mit seinen Prüfungen und Hinweisen.',
  },
  ...standardRoutes('/releases'),
  inNewMenu: { en: 'Changes that go out together', de: 'Änderungen, die zusammen ausgerollt werden' },
  columns: ['number', 'title', 'status', 'owner', 'services', 'start', 'changedAt'],
  formFields: ['title', 'owner', 'team', 'description', 'services', 'changes', 'fixes', 'start', 'end'],
  paired: ['start'],
  checklistIn: 'deploy',
  sections: [GenerateReleaseNotes],
  listHeader: ChangeNav,
  inOtherKinds: true,
  imported: true,
};

export const release: Feature = { kinds: [releases], screens: recordScreens(releases) };
