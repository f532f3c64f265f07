import { IconSpeakerphone } from '@tabler/icons-react';
import { ContinuityNav } from '@/entities/continuity/ContinuityNav';
import { type Feature, type KindConfig, listEntry, standardKind } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';
import { recordScreens } from '@/records/page/screens';

const { NewStaffAlertScreen, StaffAlertAnswers } = lazyComponents(() => import('./components'));

const staffAlerts: KindConfig = {
  ...standardKind('staff_alert', IconSpeakerphone, '/continuity/staff-alerts'),
  columns: ['title', 'staff_audience', 'staff_group', 'staff_exercise', 'createdAt'],
  sectionFields: ['staff_message', 'staff_stopped', 'staff_exercise'],
  listHeader: ContinuityNav,
  topSections: [StaffAlertAnswers],
};

export const staffAlert: Feature = {
  module: 'continuity',
  kinds: [staffAlerts],
  paletteEntries: [listEntry(staffAlerts)],
  screens: recordScreens(staffAlerts, { form: NewStaffAlertScreen }),
};
