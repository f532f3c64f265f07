import { MantineProvider } from '@mantine/core';
import { type QueryClient, QueryClientProvider, useQuery, useQueryClient } from '@tanstack/react-query';
import { RouterProvider } from '@tanstack/react-router';
import { use, useEffect, useMemo, useState } from 'react';
import type { Setup } from '@/bridge/api.gen';
import { browserFeed, windowFeed } from '@/bridge/events';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { mayFollowErasure, refetchOnChange } from '@/bridge/refetch';
import { setWindowTitle, setWindowTheme, inWindow, reportRendered } from '@/bridge/window';
import { inBrowserSession } from '@/lib/browserSession';
import { loadTranslations, needsTranslations, textsIn } from '@/lib/i18n';
import { useStore } from '@/lib/store';
import { adoptZone, displayZone } from '@/lib/zone';
import { followOtherTabs } from '@/state/inbox';
import { connected } from '@/state/connection';
import { flushDraftsOnExit } from '@/state/draftSync';
import { LanguageContext } from '@/state/language';
import { languageOf, cachePrefs, usePrefs } from '@/state/prefs';
import { fetchOpened, recentlyOpened } from '@/state/recent';
import { KindsContext } from '@/records/kinds';
import { lazyComponents } from '@/records/lazyComponents';
import { WindowTitleContext } from '@/ui/page';
import { ErrorState } from '@/ui/states';
import { cssVariables } from '@/ui/baseTheme';
import { localisedTheme } from '@/ui/theme';
import { kindConfigs } from './features';
import type { AppRouter } from './routes';
import { SignInGate } from './SignInGate';
import { SessionLock } from './SessionLock';
import { deviceStateQuery } from './startQueries';
import { Toasts } from './Toasts';
import { useResponseLanguage } from './useResponseLanguage';

const { FirstRun } = lazyComponents(() => import('@/features/setup/FirstRun'));
const { Unlock } = lazyComponents(() => import('@/features/setup/Unlock'));
const { RecoverySecrets } = lazyComponents(() => import('@/features/setup/RecoverySecrets'));

/** The root component, which provides the query client to the themed application. */
export function App({ client, router }: { client: QueryClient; router: AppRouter }) {
  return (
    <QueryClientProvider client={client}>
      <ThemedApp router={router} />
    </QueryClientProvider>
  );
}

/**
 * Applies this device's theme, density and language to the document and the native window, and renders the app and its toasts with them.
 */
function ThemedApp({ router }: { router: AppRouter }) {
  const prefs = usePrefs();
  const language = languageOf(prefs);
  // There is no Suspense boundary above, so the page stays as it is until it can be drawn in the new language.
  if (needsTranslations(language)) use(loadTranslations());
  useResponseLanguage(language);
  const { close, clear } = textsIn(language).common;
  const theme = useMemo(() => localisedTheme({ close, clear }), [close, clear]);
  useEffect(() => {
    cachePrefs(prefs);
    document.documentElement.lang = language;
    document.documentElement.dataset['density'] = prefs.density;
    setWindowTheme(prefs.theme);
  }, [prefs, language]);
  const page = (
    <>
      <SignInGate history={router.history}>
        <SetupGate router={router} />
      </SignInGate>
      <Toasts
        navigate={(path) => {
          router.history.push(path);
        }}
      />
    </>
  );
  return (
    <MantineProvider
      theme={theme}
      cssVariablesResolver={cssVariables}
      defaultColorScheme="auto"
      {...(prefs.theme === 'system' ? {} : { forceColorScheme: prefs.theme })}
    >
      <LanguageContext value={language}>
        {inBrowserSession() ? <SessionLock>{page}</SessionLock> : page}
      </LanguageContext>
    </MantineProvider>
  );
}

/** How many frames to wait for the first heading before reporting the rendered text anyway, and how many characters to report. */
const framesMax = 300;
const renderedMax = 2000;

/**
 * Shows the unlock, first-run or recovery secrets screen until the device is ready, then the app. It also loads the drafts and saves them
 * on exit, refetches queries on change events, and reports the first painted screen to the native window.
 */
function SetupGate({ router }: { router: AppRouter }) {
  const client = useQueryClient();
  const { data, error, refetch } = useQuery(queries.setup());
  // Drafts must be loaded before any form renders.
  const drafts = useQuery(deviceStateQuery);
  useEffect(flushDraftsOnExit, []);
  // The recovery secrets from the first run must be written down before the app opens. A key created later is confirmed inside the app.
  const [open, setOpen] = useState(false);
  const opens = data?.ready === true && (open || data.unwritten !== true);
  if (data !== undefined && open !== opens) setOpen(opens);
  const shown = data?.ready;
  // When the site's time zone changes, the screens are drawn and fetched again: other records now fall on "today".
  const zone = useStore(displayZone);
  useEffect(
    () =>
      displayZone.subscribe(() => {
        void client.invalidateQueries({
          predicate: ({ queryKey }) => queryKey[0] !== keys.setup[0] && queryKey[0] !== keys.kept[0],
        });
      }),
    [client],
  );
  useEffect(() => {
    const feed = inWindow() ? windowFeed() : browserFeed();
    const stops = [
      refetchOnChange(client, feed),
      followOtherTabs(client),
      feed.subscribe((change) => {
        if (mayFollowErasure(change) && recentlyOpened.get().length > 0) fetchOpened().catch(() => undefined);
      }),
      feed.onConnection((up) => {
        connected.set(up);
      }),
    ];
    return () => {
      for (const stop of stops) stop();
    };
  }, [client]);
  useEffect(() => {
    if (shown === undefined) return undefined;
    let frame = 0;
    const waitForHeading = (left: number) => {
      frame = requestAnimationFrame(() => {
        if (document.querySelector('h1') === null && left > 0) waitForHeading(left - 1);
        else reportRendered(document.body.innerText.slice(0, renderedMax));
      });
    };
    waitForHeading(framesMax);
    return () => {
      cancelAnimationFrame(frame);
    };
  }, [shown]);

  const ready = (setup: Setup) => {
    adoptZone(setup.zone);
    client.setQueryData(keys.setup, setup);
    void client.invalidateQueries();
  };
  if (data?.locked !== undefined)
    return (
      <Unlock
        setup={data}
        onReady={(setup) => {
          client.removeQueries({ queryKey: keys.kept }); // the drafts are in the data that was locked
          ready(setup);
        }}
      />
    );
  if (data === undefined || drafts.isPending)
    return error === null ? null : (
      <main style={{ height: '100%', display: 'grid', placeItems: 'center' }}>
        <ErrorState error={error} retry={() => void refetch()} />
      </main>
    );
  if (!data.ready) return <FirstRun setup={data} onReady={ready} />;
  if (!opens)
    return (
      <RecoverySecrets
        onReady={() => {
          ready({ ...data, unwritten: false });
        }}
      />
    );
  return (
    <KindsContext value={kindConfigs}>
      <WindowTitleContext value={setWindowTitle}>
        <RouterProvider key={zone} router={router} />
      </WindowTitleContext>
    </KindsContext>
  );
}
