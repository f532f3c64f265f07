import { lazy } from 'react';
import type { PhoneFeature } from '../../feature';
import { ExpiryNotice } from './ExpiryNotice';

export const feature: PhoneFeature = {
  order: 90,
  datasets: ['pairing'],
  screens: {
    '/pair': lazy(async () => ({ default: (await import('./LinkScreen')).LinkScreen })),
    '/pair/:token': lazy(async () => ({ default: (await import('./ConfirmScreen')).ConfirmScreen })),
  },
  HomeSection: ExpiryNotice,
  SettingsSection: lazy(async () => ({ default: (await import('./PairingSettings')).PairingSettings })),
};
