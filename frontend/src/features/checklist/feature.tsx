import { IconListCheck } from '@tabler/icons-react';
import type { Feature } from '@/records/feature';
import { ChecklistScreen } from './ChecklistScreen';

export const checklist: Feature = {
  paletteEntries: [
    {
      to: '/setup-checklist',
      label: (t) => t.checklist.title,
      synonyms: (t) => t.checklist.synonyms,
      icon: IconListCheck,
    },
  ],
  screens: [{ path: '/setup-checklist', show: ChecklistScreen }],
};
