import { IconGavel } from '@tabler/icons-react';
import { ChangeNav } from '@/entities/change/ChangeNav';
import { standardRoutes, type Feature, type KindConfig } from '@/records/feature';
import { recordScreens } from '@/records/page/screens';
import { Agenda } from './Agenda';

const meetings: KindConfig = {
  kind: 'meeting',
  icon: IconGavel,
  texts: (t) => t.kinds.meeting,
  ...standardRoutes('/meetings'),
  columns: ['number', 'title', 'status', 'start', 'chair'],
  formFields: ['title', 'start', 'chair', 'least_risk', 'agenda_services'],
  topSections: [Agenda],
  listHeader: ChangeNav,
  inOtherKinds: true,
};

export const meeting: Feature = { kinds: [meetings], screens: recordScreens(meetings) };
