import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { useMeta } from '@/state/metadata';
import { useHiddenModules } from '@/state/modules';
import type { NavEntry } from './feature';

/**
 * Returns a predicate for the destinations whose module is switched on and that the user has a permission for. Until the modules are known
 * it offers none of theirs, so that entries do not appear and vanish.
 */
export function useIsOffered(): (entry: Pick<NavEntry, 'module' | 'kind' | 'needs'>) => boolean {
  const isKnown = useMeta() !== undefined;
  const { keys, kinds } = useHiddenModules();
  const may = useQuery(queries.me()).data?.may ?? {};
  return ({ module, kind = '', needs }) =>
    (module === undefined || (isKnown && !keys.includes(module))) &&
    !kinds.includes(kind) &&
    needs?.every((permission) => may[permission] === false) !== true;
}
