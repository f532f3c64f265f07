import { IconListCheck } from '@tabler/icons-react';
import type { Feature } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';

const { ChecklistScreen } = lazyComponents(() => import('./components'));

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
