import { lazy } from 'react';
import type { PhoneFeature } from '../../feature';
import { JobLists } from './JobLists';

export const feature: PhoneFeature = {
  order: 40,
  datasets: ['jobs', 'parts'],
  screens: { '/jobs/:id/:view?': lazy(async () => ({ default: (await import('./JobScreen')).JobScreen })) },
  HomeSection: JobLists,
};
