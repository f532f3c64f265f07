import { IconGavel } from '@tabler/icons-react';
import { ChangeNav } from '@/entities/change/ChangeNav';
import { standardRoutes, type Feature, type KindConfig } from '@/records/feature';
import { recordScreens } from '@/records/page/screens';
import { Agenda } from './Agenda';

const meetings: KindConfig = {
  kind: 'meeting',
  icon: IconGavel,
  singular: { en: 'Board meeting', de: 'Beiratssitzung' },
  plural: { en: 'Board meetings', de: 'Beiratssitzungen' },
  newLabel: { en: 'New board meeting', de: 'Neue Beiratssitzung' },
  empty: {
    en: 'Here the change advisory board decides together. The agenda fills itself with the changes that wait.',
    de: 'Hier entscheidet der Änderungsbeirat gemeinsam. Die Tagesordnung füllt sich mit den Änderungen, die warten.',
  },
  ...standardRoutes('/meetings'),
  columns: ['number', 'title', 'status', 'start', 'chair'],
  formFields: ['title', 'start', 'chair', 'least_risk', 'agenda_services'],
  topSections: [Agenda],
  listHeader: ChangeNav,
  inOtherKinds: true,
};

export const meeting: Feature = { kinds: [meetings], screens: recordScreens(meetings) };
