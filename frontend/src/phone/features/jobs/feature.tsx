import { lazy } from 'react';
import type { PhoneFeature } from '../../feature';
import { InspectionsScreen } from './InspectionLists';
import { JobLists } from './JobLists';

export const feature: PhoneFeature = {
  order: 40,
  datasets: ['jobs', 'parts', 'inspections'],
  screens: {
    '/jobs/:id/:view?': lazy(async () => ({ default: (await import('./JobScreen')).JobScreen })),
    '/inspections': InspectionsScreen,
    '/inspections/:id': lazy(async () => ({ default: (await import('./InspectionScreen')).InspectionScreen })),
  },
  HomeSection: JobLists,
};
