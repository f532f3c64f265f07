import { IconArrowsExchange } from '@tabler/icons-react';
import type { Feature } from '@/records/feature';
import { ExchangeScreen } from './ExchangeScreen';

export const exchange: Feature = {
  navEntries: [
    {
      to: '/import',
      label: { en: 'Import & export', de: 'Import & Export' },
      icon: IconArrowsExchange,
      key: 'i',
      administrative: true,
    },
  ],
  screens: [{ path: '/import', show: ExchangeScreen }],
};
