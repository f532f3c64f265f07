import { lazy } from 'react';
import type { PhoneFeature } from '../../feature';
import { ApprovalsSection } from './ApprovalsSection';

export const feature: PhoneFeature = {
  order: 30,
  datasets: ['approvals'],
  screens: { '/approvals/:id': lazy(async () => ({ default: (await import('./ApprovalScreen')).ApprovalScreen })) },
  HomeSection: ApprovalsSection,
};
