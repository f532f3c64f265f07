import { useDebouncedCallback, useWindowEvent } from '@mantine/hooks';
import { hashKey, type FetchQueryOptions, type QueryKey, useQueryClient } from '@tanstack/react-query';
import { createContext, use, useEffect } from 'react';
import { parseSearch, type SearchParams } from '@/lib/search';
import { createStore } from '@/lib/store';

export interface ExpectedScreen {
  to: string;
  search?: SearchParams;
}

/** The screen that the user is probably about to open. The frame loads and renders it ahead of the click or key. */
export const expectedScreen = createStore<ExpectedScreen | undefined>(undefined);

/** How long the pointer or the cursor must rest on a link or row. Those that it only passes load nothing. */
const restMs = 30;

/** Returns a function that announces where the pointer or the cursor is: on the way to a screen, or on none. */
export function useExpectScreen(): (screen: ExpectedScreen | undefined) => void {
  return useDebouncedCallback((screen: ExpectedScreen | undefined) => {
    if (screen !== undefined) expectedScreen.set({ ...screen });
  }, restMs);
}

/** Expects the screen of any link in the app on which the pointer or the focus rests. */
export function useExpectLinkedScreens(): void {
  const expectScreen = useExpectScreen();
  const announce = ({ target }: Event) => {
    const link = target instanceof Element ? target.closest('a[href^="/"]') : null;
    expectScreen(
      link instanceof HTMLAnchorElement ? { to: link.pathname, search: parseSearch(link.search) } : undefined,
    );
  };
  useWindowEvent('pointerover', announce);
  useWindowEvent('focusin', announce);
}

/** How long a choice must stand before its screen is rendered, so that the rendering does not delay somebody who is still typing. */
const choiceRestMs = 150;

/** Expects the screen that the next key would open, such as that of a highlighted search result. */
export function useLikelyScreen(to: string | undefined): void {
  useEffect(() => {
    if (to === undefined) return undefined;
    const timer = setTimeout(() => {
      expectedScreen.set({ to });
    }, choiceRestMs);
    return () => {
      clearTimeout(timer);
    };
  }, [to]);
}

/** How long a list must have been shown before the screen of a row is rendered on speculation. */
const warmUpDelayMs = 250;
/** The first segments of the paths whose screens have been warmed up. */
const warmedUp = new Set<string>();

/**
 * Expects the screen at `to`, once for each kind of screen and only if no other is expected meanwhile. The browser compiles a screen's code
 * while it first renders it, which takes longer than a hand rests before it clicks.
 */
export function useWarmUpScreen(to: string | undefined): void {
  useEffect(() => {
    const section = to?.split('/')[1] ?? '';
    if (to === undefined || warmedUp.has(section)) return undefined;
    const before = expectedScreen.get();
    const timer = setTimeout(() => {
      warmedUp.add(section);
      if (expectedScreen.get() === before) expectedScreen.set({ to });
    }, warmUpDelayMs);
    return () => {
      clearTimeout(timer);
    };
  }, [to]);
}

/** While a screen is rendered ahead, this holds the requests that it has waited for, by query. It is null once the screen is shown. */
export const PrerenderContext = createContext<Map<string, Promise<void>> | null>(null);

/**
 * Makes a screen that is rendered ahead wait for a query, which `useQuery` would only send once the screen is shown. It does nothing on a
 * visible screen. The caller renders again when the screen is shown, so it should be a small component.
 */
export function usePrerenderQuery<Data, Selected, Key extends QueryKey>(
  query: FetchQueryOptions<Data, Error, Selected, Key>,
): void {
  const client = useQueryClient();
  const requests = use(PrerenderContext);
  if (requests === null) return;
  const key = hashKey(query.queryKey);
  const request = requests.get(key) ?? client.prefetchQuery(query);
  requests.set(key, request);
  use(request);
}
