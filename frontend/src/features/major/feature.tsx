import { IconSpeakerphone } from '@tabler/icons-react';
import { ContinuityNav } from '@/entities/continuity/ContinuityNav';
import { standardRoutes, type Feature, type KindConfig } from '@/records/feature';
import { recordScreens } from '@/records/page/screens';
import { CommandPanel } from './CommandPanel';

const majors: KindConfig = {
  kind: 'major_incident',
  icon: IconSpeakerphone,
  singular: { en: 'Major incident', de: 'Schwere Störung' },
  plural: { en: 'Major incidents', de: 'Schwere Störungen' },
  newLabel: { en: 'New major incident', de: 'Neue schwere Störung' },
  empty: {
    en: 'An incident that hits many gets a lead, regular updates and a review. Rules propose them, and so can you.',
    de: 'Eine Störung, die viele trifft, bekommt eine Leitung, regelmäßige Meldungen und eine Rückschau. Regeln schlagen sie vor, und Sie können es auch.',
  },
  ...standardRoutes('/continuity/majors'),
  columns: ['number', 'title', 'status', 'major_lead'],
  formFields: ['title', 'of_incident'],
  alwaysShownFields: ['update_minutes'],
  listHeader: ContinuityNav,
  topSections: [CommandPanel],
};

export const major: Feature = {
  kinds: [majors],
  paletteEntries: [{ ...majors.list, label: majors.plural, icon: majors.icon }],
  screens: recordScreens(majors),
};
