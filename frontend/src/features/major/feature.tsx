import { IconSpeakerphone } from '@tabler/icons-react';
import { ContinuityNav } from '@/entities/continuity/ContinuityNav';
import { type Feature, type KindConfig, listEntry, standardKind } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';
import { recordScreens } from '@/records/page/screens';

const { CommandPanel } = lazyComponents(() => import('./components'));

const majors: KindConfig = {
  ...standardKind('major_incident', IconSpeakerphone, '/continuity/majors'),
  tracksTime: true,
  columns: ['number', 'title', 'status', 'major_lead'],
  formFields: ['title', 'of_incident'],
  alwaysShownFields: ['for_sites', 'update_minutes'],
  listHeader: ContinuityNav,
  topSections: [CommandPanel],
};

export const major: Feature = {
  module: 'continuity',
  kinds: [majors],
  paletteEntries: [listEntry(majors)],
  screens: recordScreens(majors),
};
