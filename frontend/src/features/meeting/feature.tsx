import { IconGavel } from '@tabler/icons-react';
import { ChangeNav } from '@/entities/change/ChangeNav';
import { listEntry, standardKind, type Feature, type KindConfig } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';
import { recordScreens } from '@/records/page/screens';

const { Agenda } = lazyComponents(() => import('./components'));

const meetings: KindConfig = {
  ...standardKind('meeting', IconGavel, '/meetings'),
  columns: ['number', 'title', 'status', 'start', 'chair'],
  formFields: ['title', 'start', 'chair', 'least_risk', 'agenda_services'],
  topSections: [Agenda],
  listHeader: ChangeNav,
};

export const meeting: Feature = {
  module: 'changes',
  kinds: [meetings],
  navEntries: [{ ...listEntry(meetings), group: 'changes', usedWith: ['meeting.edit'] }],
  screens: recordScreens(meetings),
};
