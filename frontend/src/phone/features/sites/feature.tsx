import { IconBuilding } from '@tabler/icons-react';
import { lazy } from 'react';
import type { PhoneFeature } from '../../feature';
import { SitesSection } from './SitesSection';

export const feature: PhoneFeature = {
  order: 38,
  datasets: ['sites'],
  screens: {
    '/site-choice': lazy(async () => ({ default: (await import('./ChoiceScreen')).ChoiceScreen })),
    '/sites/:code/:view?': lazy(async () => ({ default: (await import('./SiteScreen')).SiteScreen })),
  },
  navigation: [{ path: '/site-choice', label: (t) => t.phoneSites.title, icon: IconBuilding }],
  HomeSection: SitesSection,
};
