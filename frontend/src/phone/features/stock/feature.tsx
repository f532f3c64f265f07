import { IconScan } from '@tabler/icons-react';
import { lazy } from 'react';
import type { PhoneFeature } from '../../feature';

export const feature: PhoneFeature = {
  order: 50,
  datasets: ['assets', 'stocktakes'],
  screens: {
    '/scan': lazy(async () => ({ default: (await import('./ScanScreen')).ScanScreen })),
    '/scan/stocktakes/new': lazy(async () => ({ default: (await import('./NewStocktakeScreen')).NewStocktakeScreen })),
    '/scan/stocktakes/:id': lazy(async () => ({ default: (await import('./StocktakeScreen')).StocktakeScreen })),
    '/assets/:id/handover': lazy(async () => ({ default: (await import('./HandoverScreen')).HandoverScreen })),
    '/assets/:id': lazy(async () => ({ default: (await import('./AssetScreen')).AssetScreen })),
  },
  navigation: [{ path: '/scan', label: (t) => t.phoneStock.scan, icon: IconScan, isTab: true }],
};
