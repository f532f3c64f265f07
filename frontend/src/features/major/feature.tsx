import { IconSpeakerphone } from '@tabler/icons-react';
import { ContinuityNav } from '@/entities/continuity/ContinuityNav';
import { standardRoutes, type Feature, type KindConfig } from '@/records/feature';
import { recordScreens } from '@/records/page/screens';
import { CommandPanel } from './CommandPanel';

const majors: KindConfig = {
  kind: 'major_incident',
  icon: IconSpeakerphone,
  one: { en: 'Major incident', de: 'Schwere Störung' },
  many: { en: 'Major incidents', de: 'Schwere Störungen' },
  newOne: { en: 'New major incident', de: 'Neue schwere Störung' },
  empty: {
    en: 'An incident that hits many gets a lead, regular updates and a review. Rules propose them, and so can you.',
    de: 'Eine Störung, die viele trifft, bekommt eine Leitung, regelmäßige Meldungen und eine Rückschau. Regeln schlagen sie vor, und Sie können es auch.',
  },
  ...standardRoutes('/continuity/majors'),
  columns: ['number', 'title', 'status', 'major_lead'],
  asks: ['title', 'of_incident'],
  shows: ['update_minutes'],
  head: ContinuityNav,
  foremost: [CommandPanel],
};

export const major: Feature = {
  kinds: [majors],
  innerPlaces: [{ ...majors.list, label: majors.many, icon: majors.icon }],
  screens: recordScreens(majors),
};
