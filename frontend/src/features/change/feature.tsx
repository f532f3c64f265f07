import { IconReplace } from '@tabler/icons-react';
import { Ways } from '@/entities/change/ChangeNav';
import { below, type Feature, type ShownKind } from '@/records/feature';
import { recordScreens } from '@/records/page/screens';
import { Aftermath } from './ChangeOutcome';
import { Clashes } from './ScheduleConflicts';
import { Notice } from './Announcement';
import { Risk } from './Risk';
import { ScheduleScreen } from './Schedule';
import { Success } from './SuccessRate';
import { WayBack } from './BackoutPlan';

const changes: ShownKind = {
  kind: 'change',
  icon: IconReplace,
  one: { en: 'Change', de: 'Änderung' },
  many: { en: 'Changes', de: 'Änderungen' },
  newOne: { en: 'New change', de: 'Neue Änderung' },
  empty: {
    en: 'Plan here what is to become different, so that everybody knows when, and what it may disturb.',
    de: 'Planen Sie hier, was anders werden soll, damit alle wissen, wann, und was es stören kann.',
  },
  ...below('/changes'),
  inNewMenu: { en: 'Something is to become different', de: 'Etwas soll anders werden' },
  columns: ['number', 'title', 'status', 'type', 'risk', 'start', 'implementer'],
  asks: [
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
  head: Ways,
  beside: Success,
  initial: { type: 'normal' },
  paired: ['start'],
  checklistIn: 'implement',
  foremost: [WayBack, Clashes, Aftermath, Notice],
  sections: [Risk],
  imported: true,
};

export const change: Feature = {
  kinds: [changes],
  places: [{ to: '/changes', label: { en: 'Changes', de: 'Änderungen' }, icon: IconReplace, key: 'h' }],
  screens: [{ path: '/changes/schedule', show: ScheduleScreen }, ...recordScreens(changes)],
};
