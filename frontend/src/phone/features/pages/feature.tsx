import { IconPhoneCall } from '@tabler/icons-react';
import { lazy } from 'react';
import type { PhoneFeature } from '../../feature';
import { PagesSection } from './PagesSection';
import { watchPushedPages } from './pushInbox';
import { keepSubscriptionCurrent } from './subscription';

export const feature: PhoneFeature = {
  order: 10,
  datasets: ['pages', 'on-call', 'push'],
  screens: { '/on-call': lazy(async () => ({ default: (await import('./OnCallScreen')).OnCallScreen })) },
  navigation: [{ path: '/on-call', label: (t) => t.notifications.onCall, icon: IconPhoneCall }],
  HomeSection: PagesSection,
  SettingsSection: lazy(async () => ({ default: (await import('./PushSettings')).PushSettings })),
  start() {
    watchPushedPages();
    keepSubscriptionCurrent();
  },
};
