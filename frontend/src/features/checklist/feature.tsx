import { IconListCheck } from '@tabler/icons-react';
import type { Feature } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';

const { ChecklistScreen } = lazyComponents(() => import('./components'));

export const checklist: Feature = {
  needs: ['config.publish'],
  navEntries: [
    {
      to: '/setup-checklist',
      label: (t) => t.checklist.title,
      synonyms: (t) => t.checklist.synonyms,
      about: (t) => t.administration.about.checklist,
      icon: IconListCheck,
      group: 'administration',
    },
  ],
  screens: [{ path: '/setup-checklist', show: ChecklistScreen }],
};
