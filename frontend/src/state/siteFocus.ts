import { readStored, writeStored } from '@/lib/storage';
import { createStore, useStore } from '@/lib/store';
import { useMeta } from './metadata';

const storageKey = 'site-focus';
/** Counts the changes of the choice, which itself is in the person's storage. */
const changes = createStore(0);

/** Narrows lists, boards, dashboards and dispatch to the site with a code, or to none for ''. */
export function setSiteFocus(code: string): void {
  writeStored(storageKey, code === '' ? null : code);
  changes.set((count) => count + 1);
}

/** Returns the code that was last chosen, or '' for all sites. Unlike `useSiteFocus`, it does not check that the site still exists. */
export const storedSiteFocus = (): string => readStored(storageKey) ?? '';

/** Returns the code of the site that the switcher shows, or '' for all. An organisation with one site has no switcher. */
export function useSiteFocus(): string {
  useStore(changes);
  const sites = useMeta()?.sites ?? [];
  const code = storedSiteFocus();
  return sites.length > 1 ? (sites.find((site) => site.code === code)?.code ?? '') : '';
}

/** Returns the part of a creation that puts the new record at the switcher's site. */
export function useDefaultSite(): { defaultSite?: string } {
  const code = useSiteFocus();
  return code === '' ? {} : { defaultSite: code };
}

/** Returns a function that names a site by its code. It returns '' where that goes without saying: with one site, or one in focus. */
export function useSiteLabel(): (code: string) => string {
  const sites = useMeta()?.sites ?? [];
  const focus = useSiteFocus();
  return (code) => (sites.length < 2 || code === focus ? '' : (sites.find((site) => site.code === code)?.name ?? code));
}
