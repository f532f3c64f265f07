import { IconHelp } from '@tabler/icons-react';
import type { Feature } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';

const { Contents, ManualPage } = lazyComponents(() => import('./components'));

export const manual: Feature = {
  navEntries: [
    {
      to: '/manual',
      label: (t) => t.navigation.manual,
      synonyms: (t) => t.synonyms.screens.manual,
      icon: IconHelp,
      group: 'bottom',
    },
  ],
  screens: [
    { path: '/manual', show: Contents },
    { path: '/manual/$name', show: ManualPage },
  ],
};
