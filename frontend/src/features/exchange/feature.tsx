import { IconArrowsExchange } from '@tabler/icons-react';
import type { Feature } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';

const { ExchangeScreen } = lazyComponents(() => import('./components'));

export const exchange: Feature = {
  navEntries: [
    {
      to: '/import',
      label: (t) => t.navigation.importExport,
      synonyms: (t) => t.synonyms.screens.importExport,
      icon: IconArrowsExchange,
      about: (t) => t.administration.about.import,
      usedWith: ['ticket.import', 'record.export'],
      key: 'x',
    },
  ],
  screens: [{ path: '/import', show: ExchangeScreen }],
};
