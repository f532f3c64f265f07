import { IconReplace } from '@tabler/icons-react';
import { ChangeNav } from '@/entities/change/ChangeNav';
import { standardKind, type Feature, type KindConfig } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';
import { recordScreens } from '@/records/page/screens';
import { bodyFields } from './bodyFields';

const { BackoutPlan, ChangeBody, ChangeOutcome, NextAction, ScheduleScreen, SuccessRate } = lazyComponents(
  () => import('./components'),
);

const changes: KindConfig = {
  ...standardKind('change', IconReplace, '/changes'),
  inNewMenu: true,
  tracksTime: true,
  columns: ['number', 'title', 'status', 'type', 'risk', 'start', 'implementer'],
  formFields: [
    'title',
    'type',
    'procedure',
    'recorded',
    'reason',
    'services',
    'assets',
    'start',
    'end',
    'outage',
    'owner',
    'implementer',
    'team',
  ],
  alwaysShownFields: ['type', 'procedure', 'recorded', 'owner', 'implementer', 'team'],
  listHeader: ChangeNav,
  listActions: SuccessRate,
  initial: { type: 'normal' },
  paired: ['start'],
  checklistIn: 'implement',
  topSections: [BackoutPlan, NextAction, ChangeOutcome],
  body: { show: ChangeBody, fields: Object.values(bodyFields).flat() },
  imported: true,
};

export const change: Feature = {
  module: 'changes',
  kinds: [changes],
  navEntries: [
    {
      to: '/changes',
      label: (t) => t.navigation.changes,
      synonyms: (t) => t.synonyms.screens.changes,
      icon: IconReplace,
      group: 'changes',
      usedWith: ['change.edit'],
      key: 'h',
    },
  ],
  screens: [{ path: '/changes/schedule', show: ScheduleScreen }, ...recordScreens(changes)],
};
