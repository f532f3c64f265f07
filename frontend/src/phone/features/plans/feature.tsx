import { IconLifebuoy } from '@tabler/icons-react';
import { lazy } from 'react';
import type { PhoneFeature } from '../../feature';
import { ActiveEvents } from './ActiveEvents';

export const feature: PhoneFeature = {
  order: 20,
  datasets: ['plans', 'events'],
  screens: {
    '/plans': lazy(async () => ({ default: (await import('./PlansScreen')).PlansScreen })),
    '/plans/contacts': lazy(async () => ({ default: (await import('./Contacts')).CallTreeScreen })),
    '/plans/events/:id': lazy(async () => ({ default: (await import('./EventScreen')).EventScreen })),
    '/plans/:id': lazy(async () => ({ default: (await import('./PlanScreen')).PlanScreen })),
  },
  navigation: [{ path: '/plans', label: (t) => t.continuity.tabs.plans, icon: IconLifebuoy, isTab: true }],
  HomeSection: ActiveEvents,
};
