import { useQuery } from '@tanstack/react-query';
import type { KindDetail, RightArea } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';

type KindFacts = Pick<KindDetail, 'name' | 'states' | 'traits'>;

/** Reports whether an edit of a kind can ever need a permission. It mirrors `permissionVerb` in backend/desk. */
function appliesTo({ name, states, traits }: KindFacts, permission: string): boolean {
  if (permission === `${name}.resolve`) return states.some(({ phase }) => phase === 'resolved');
  if (permission === `${name}.assign`) return traits.includes('staffed');
  if (permission === `${name}.override`) return traits.includes('prioritised');
  return true;
}

/** Leaves out the permissions that cannot apply to their record type, such as resolving one that has no workflow. */
export function applicableAreas(areas: readonly RightArea[], kinds: readonly KindFacts[]): RightArea[] {
  return areas.map((area) => {
    const kind = kinds.find(({ name }) => name === area.key);
    return kind === undefined ? area : { ...area, rights: area.rights.filter(({ name }) => appliesTo(kind, name)) };
  });
}

/** Returns the areas with only their applicable permissions, or unchanged while the kinds are loading. */
export function useApplicableAreas(areas: readonly RightArea[]): RightArea[] {
  return applicableAreas(areas, useQuery(queries.kinds()).data ?? []);
}
