import { IconSpeakerphone } from '@tabler/icons-react';
import { Ways } from '@/entities/continuity/ContinuityNav';
import { below, type Feature, type ShownKind } from '@/records/feature';
import { recordScreens } from '@/records/page/screens';
import { Command } from './CommandPanel';

const majors: ShownKind = {
  kind: 'major_incident',
  icon: IconSpeakerphone,
  one: { en: 'Major incident', de: 'Schwere Störung' },
  many: { en: 'Major incidents', de: 'Schwere Störungen' },
  newOne: { en: 'New major incident', de: 'Neue schwere Störung' },
  empty: {
    en: 'An incident that hits many gets a lead, regular updates and a review. Rules propose them, and so can you.',
    de: 'Eine Störung, die viele trifft, bekommt eine Leitung, regelmäßige Meldungen und eine Rückschau. Regeln schlagen sie vor, und Sie können es auch.',
  },
  ...below('/continuity/majors'),
  columns: ['number', 'title', 'status', 'major_lead'],
  asks: ['title', 'of_incident'],
  shows: ['update_minutes'],
  head: Ways,
  foremost: [Command],
};

export const major: Feature = {
  kinds: [majors],
  innerPlaces: [{ ...majors.list, label: majors.many, icon: majors.icon }],
  screens: recordScreens(majors),
};
