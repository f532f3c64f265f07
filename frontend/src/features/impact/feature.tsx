import type { Feature } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';

const { ImpactScreen } = lazyComponents(() => import('./components'));

export const impact: Feature = { screens: [{ path: '/impact/$id', show: ImpactScreen }] };
