import type { FacetCount } from '@/bridge/api.gen';

export interface PlaceWithin {
  name: string;
  devices: number;
}

/** Where a room begins behind its building: "Building 1, room 14", "Building 1 / 2nd floor". */
const below = /\s*[,/>·–]\s*/;

/** The places that stock can be taken of, whole buildings too when only their rooms are written down. */
export function placesOf(locations: readonly FacetCount[]): PlaceWithin[] {
  const places = new Map<string, number>();
  for (const { key, count } of locations) {
    if (key === '-' || key === '') continue;
    const [building = key] = key.split(below);
    for (const name of new Set([building, key])) places.set(name, (places.get(name) ?? 0) + count);
  }
  return [...places]
    .map(([name, devices]) => ({ name, devices }))
    .sort((a, b) => a.name.localeCompare(b.name, undefined, { numeric: true }));
}
