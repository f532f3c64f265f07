import type { HiddenModules } from '@/bridge/api.gen';
import type { Catalogue } from '@/lib/i18n';
import { useMeta } from './metadata';

export type ModuleKey = keyof Catalogue['modules']['names'];

/** The modules that a new organisation begins with. */
export const basicModules: readonly ModuleKey[] = ['assets', 'knowledge', 'continuity'];

/** The parts of the product that an organisation can switch off. */
export const allModules: readonly ModuleKey[] = [
  ...basicModules,
  'field_service',
  'problems',
  'changes',
  'monitoring',
  'maintenance',
  'discovery',
  'contracts',
  'service_reviews',
  'finance',
  'governance',
];

const none: HiddenModules = { keys: [], kinds: [], pages: [] };

/** Returns the modules that are switched off, with their record types and manual pages. */
export const useHiddenModules = (): HiddenModules => useMeta()?.hiddenModules ?? none;

/** Reports whether a module is switched on. */
export const useModule = (key: ModuleKey): boolean => !useHiddenModules().keys.includes(key);

/** Returns a predicate for the pages of the manual that are about what is switched on. */
export function useIsManualPageOffered(): (page: { name: string }) => boolean {
  const { pages } = useHiddenModules();
  return ({ name }) => !pages.includes(name.replace(/^(admin|reference)-/, ''));
}
