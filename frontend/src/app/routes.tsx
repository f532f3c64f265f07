import type { QueryClient } from '@tanstack/react-query';
import { createRootRouteWithContext, createRoute, createRouter, Navigate, redirect } from '@tanstack/react-router';
import { formatSearch, parseSearch, type SearchParams } from '@/lib/search';
import { trackNavigation } from '@/state/listMemory';
import { dismissErrorsOnNavigation } from '@/state/toasts';
import type { ScreenProps, ScreenRoute } from '@/records/feature';
import { rememberedStartPage } from './startPage';
import { NumberRedirect } from './NumberRedirect';
import { screens } from './features';
import { Frame } from './Frame';
import { ErrorScreen, NotFound } from './ErrorScreen';
import { Screen } from './Screen';

interface RouterContext {
  client: QueryClient;
}

const root = createRootRouteWithContext<RouterContext>()({
  component: Frame,
  notFoundComponent: NotFound,
  errorComponent: ErrorScreen,
});

const acceptAnySearch = (search: Record<string, unknown>): Record<string, unknown> => search;

/** Creates the route of a screen. A prerendered screen is shown by `ScreenOutlet` instead of its route. */
function createScreenRoute(screen: ScreenRoute) {
  const { path, prefetch, prerender = false } = screen;
  const route = createRoute({
    getParentRoute: () => root,
    path,
    validateSearch: acceptAnySearch,
    ...(prefetch !== undefined && {
      beforeLoad: ({ context, params }: { context: RouterContext; params: ScreenProps['params'] }) => {
        void prefetch(context.client, params);
      },
    }),
    component: function RouteScreen() {
      const params: Readonly<Record<string, string>> = route.useParams();
      const search: SearchParams = route.useSearch();
      return prerender ? null : <Screen route={screen} params={params} search={search} />;
    },
  });
  return route;
}

const home = createRoute({
  getParentRoute: () => root,
  path: '/',
  beforeLoad: () => {
    throw redirect({ to: rememberedStartPage() });
  },
});
const indexHtml = createRoute({
  getParentRoute: () => root,
  path: '/index.html',
  component: () => <Navigate to="/my-work" />,
});

const byNumber = createScreenRoute({ path: '/open/$number', show: NumberRedirect });

const tree = root.addChildren([home, indexHtml, byNumber, ...screens.map(createScreenRoute)]);

/** Creates the app's router. It tracks each navigation, and dismisses error toasts when the user moves to another screen. */
export function newRouter(client: QueryClient) {
  const router = createRouter({
    routeTree: tree,
    context: { client },
    parseSearch: (text) => parseSearch(text),
    stringifySearch: (search) => formatSearch(search),
    defaultPreload: false,
    defaultErrorComponent: ErrorScreen,
    defaultNotFoundComponent: NotFound,
  });
  router.subscribe('onBeforeNavigate', ({ fromLocation, toLocation }) => {
    trackNavigation(fromLocation, toLocation.pathname);
    if (fromLocation !== undefined && fromLocation.pathname !== toLocation.pathname) dismissErrorsOnNavigation();
  });
  return router;
}

export type AppRouter = ReturnType<typeof newRouter>;
