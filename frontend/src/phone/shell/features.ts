import type { PhoneFeature } from '../feature';

/** All features, the most urgent first. */
export const features = Object.values(
  import.meta.glob<PhoneFeature>('../features/*/feature.tsx', { eager: true, import: 'feature' }),
).sort((a, b) => a.order - b.order);

export const navigation = features.flatMap((feature) => feature.navigation ?? []);
