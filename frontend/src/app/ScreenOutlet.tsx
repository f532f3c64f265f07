import { useQueryClient } from '@tanstack/react-query';
import { type AnyRouteMatch, CatchBoundary, Outlet, useRouter, useRouterState } from '@tanstack/react-router';
import { Activity, memo, useCallback, useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { formatSearch, type SearchParams } from '@/lib/search';
import type { ScreenProps, ScreenRoute } from '@/records/feature';
import { PrerenderedScreensContext } from '@/records/list/usePrefetchedRows';
import { expectedScreen, PrerenderContext, useExpectLinkedScreens } from '@/state/expectedScreen';
import { ErrorScreen } from './ErrorScreen';
import { Screen } from './Screen';

/** A screen at one address. */
interface Visit extends Pick<ScreenProps, 'params' | 'search'> {
  /** undefined for a screen that the router's outlet shows */
  route: ScreenRoute | undefined;
  pathname: string;
  address: string;
}

/** Returns the visit for the router's matches of an address, with the route from `routes` that has the matched path. */
function visitOf(matches: readonly AnyRouteMatch[], routes: readonly ScreenRoute[]): Visit {
  const match = matches.at(-1);
  const pathname = match?.pathname ?? '';
  const search = (match?.search ?? {}) as SearchParams;
  return {
    route: routes.find(({ path }) => path === match?.routeId),
    params: (match?.params ?? {}) as Visit['params'],
    search,
    pathname,
    address: pathname + formatSearch(search),
  };
}

/**
 * Shows the current screen. If the expected screen is one of `prerendered`, it is rendered out of sight meanwhile, so that opening it only
 * has to attach its elements and run its effects. Those routes are shown here and not by the router, because React keeps a component only
 * while it stays in one place.
 */
export function ScreenOutlet({ prerendered }: { prerendered: readonly ScreenRoute[] }) {
  const router = useRouter();
  const client = useQueryClient();
  const current = visitOf(useRouterState({ select: ({ matches }): AnyRouteMatch[] => matches }), prerendered);
  // A screen is keyed by the address at which it was entered. It survives a change of its query, and adopts only its own prerendered copy.
  const [entered, setEntered] = useState(current);
  const [next, setNext] = useState<Visit>();
  if (entered.pathname !== current.pathname) {
    setEntered(current);
    setNext(undefined);
  }
  useExpectLinkedScreens();
  useEffect(() => {
    let latest: Visit | undefined;
    const prepare = async () => {
      const { to = '', search = {} } = expectedScreen.get() ?? {};
      const visit = visitOf(router.matchRoutes(to, search), prerendered);
      if (visit.route === undefined || visit.pathname === entered.pathname) return;
      latest = visit;
      await visit.route.prefetch?.(client, visit.params);
      if (latest === visit) setNext(visit);
    };
    const stops = [
      expectedScreen.subscribe(() => void prepare()),
      // A hidden screen does not follow the cache, and must not show what has been erased or restricted since.
      client.getQueryCache().subscribe(({ type, query }) => {
        if (type === 'removed' && query.state.data !== undefined) setNext(undefined);
      }),
    ];
    return () => {
      latest = undefined;
      for (const stop of stops) stop();
    };
  }, [router, client, prerendered, entered.pathname]);
  return (
    <PrerenderedScreensContext value={prerendered}>
      {[
        <Slot key={entered.address} visit={current} isShown />,
        next !== undefined && next.pathname !== current.pathname && (
          <Slot key={next.address} visit={next} isShown={false} />
        ),
      ]}
      <Outlet />
    </PrerenderedScreensContext>
  );
}

/** Renders a visit's screen into an element that is part of the document only while it is shown. A hidden screen runs no effects. */
function Slot({ visit, isShown }: { visit: Visit; isShown: boolean }) {
  const [container] = useState(() => {
    const element = document.createElement('div');
    element.style.display = 'contents';
    return element;
  });
  const [requests] = useState(() => new Map<string, Promise<void>>());
  const attach = useCallback((holder: HTMLElement | null) => holder?.append(container), [container]);
  if (visit.route === undefined) return null;
  // The holder comes first, so that the screen is in the document when its layout effects measure and focus.
  return (
    <>
      {isShown && <div ref={attach} style={{ display: 'contents' }} />}
      <PrerenderContext value={isShown ? null : requests}>
        <Activity mode={isShown ? 'visible' : 'hidden'}>
          {createPortal(<GuardedScreen {...visit} route={visit.route} />, container)}
        </Activity>
      </PrerenderContext>
    </>
  );
}

/** A screen with its error boundary. It renders again only when its address changes. */
const GuardedScreen = memo(
  function GuardedScreen({ route, params, search, address }: Visit & { route: ScreenRoute }) {
    return (
      <CatchBoundary getResetKey={() => address} errorComponent={ErrorScreen}>
        <Screen route={route} params={params} search={search} />
      </CatchBoundary>
    );
  },
  (before, after) => before.address === after.address,
);
