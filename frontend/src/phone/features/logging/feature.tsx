import { lazy } from 'react';
import type { PhoneFeature } from '../../feature';
import { LoggedScreen, LoggingSection } from './LoggedScreen';

export const feature: PhoneFeature = {
  order: 35,
  datasets: ['new-records', 'logged'],
  screens: {
    '/logged': LoggedScreen,
    '/logged/:what': lazy(async () => ({ default: (await import('./NewRecordScreen')).NewRecordScreen })),
  },
  HomeSection: LoggingSection,
};
