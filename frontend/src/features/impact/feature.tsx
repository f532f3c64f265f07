import type { Feature } from '@/records/feature';
import { ImpactScreen } from './ImpactScreen';

export const impact: Feature = { screens: [{ path: '/impact/$id', show: ImpactScreen }] };
