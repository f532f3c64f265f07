import type { JobView } from '@/bridge/api.gen';

/** Puts a postal address on one line. */
export const formatAddress = (address: string): string => address.replace(/\s*\n\s*/g, ', ');

/** Formats a job's location and address on one line. */
export const formatLocation = ({ place, address }: Pick<JobView, 'place' | 'address'>): string =>
  [place, formatAddress(address)].filter(Boolean).join(' · ');

/** Returns the link that shows a postal address on a map. */
export const mapLink = (address: string): string =>
  `https://www.openstreetmap.org/search?query=${encodeURIComponent(formatAddress(address))}`;
