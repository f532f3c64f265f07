import type { FacetCount } from '@/bridge/api.gen';

export interface StockLocation {
  name: string;
  devices: number;
}

/** Separates a building from its room, as in "Building 1, room 14" or "Building 1 / 2nd floor". */
const roomSeparator = /\s*[,/>·–]\s*/;

/**
 * Returns the locations available for a stock-take with their asset counts, including whole buildings that appear only through their rooms.
 */
export function listLocations(locations: readonly Pick<FacetCount, 'key' | 'count'>[]): StockLocation[] {
  const places = new Map<string, number>();
  for (const { key, count } of locations) {
    if (key === '-' || key === '') continue;
    const [building = key] = key.split(roomSeparator);
    for (const name of new Set([building, key])) places.set(name, (places.get(name) ?? 0) + count);
  }
  return [...places]
    .map(([name, devices]) => ({ name, devices }))
    .sort((a, b) => a.name.localeCompare(b.name, undefined, { numeric: true }));
}
