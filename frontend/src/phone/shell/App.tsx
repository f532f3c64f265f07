import { MantineProvider } from '@mantine/core';
import { type ComponentType, lazy, Suspense } from 'react';
import { Redirect, Route, Router, Switch, useLocation } from 'wouter';
import { useHashLocation } from 'wouter/use-hash-location';
import { useStore } from '@/lib/store';
import { LanguageContext } from '@/state/language';
import { useSession } from '../datasets';
import { features } from './features';
import { HomeScreen } from './HomeScreen';
import { language } from './locale';
import { ConnectionNotices, WriteFailure } from './Notices';
import { ScreenBoundary } from './ScreenBoundary';
import classes from './shell.module.css';
import { StatusBar } from './StatusBar';
import { TabBar } from './TabBar';
import { phoneTheme, phoneVariables } from './theme';

const screens: [string, ComponentType][] = [
  ['/', HomeScreen],
  ['/outbox', lazy(async () => ({ default: (await import('./OutboxScreen')).OutboxScreen }))],
  ['/more', lazy(async () => ({ default: (await import('./MoreScreen')).MoreScreen }))],
  ...features.flatMap((feature) => Object.entries(feature.screens ?? {})),
];

/** The phone app. Its addresses are in the fragment, so that a pairing token never reaches a proxy's log. */
export function App() {
  return (
    <MantineProvider theme={phoneTheme} cssVariablesResolver={phoneVariables} defaultColorScheme="auto">
      <LanguageContext value={useStore(language)}>
        <Router hook={useHashLocation}>
          <Frame />
        </Router>
      </LanguageContext>
    </MantineProvider>
  );
}

/** Shows the current screen between the status bar and the tabs. A phone that is not paired can open only the pairing screens. */
function Frame() {
  const [path] = useLocation();
  const isPaired = useSession() !== undefined;
  const isPairing = path.startsWith('/pair');
  if (!isPaired && !isPairing) return <Redirect to="/pair" replace />;
  return (
    <>
      {isPaired && <StatusBar />}
      <main className={classes.main}>
        <WriteFailure />
        {!isPairing && <ConnectionNotices />}
        <ScreenBoundary key={path}>
          <Suspense>
            <Switch>
              {screens.map(([pattern, Component]) => (
                <Route key={pattern} path={pattern}>
                  <Component />
                </Route>
              ))}
              <Redirect to={isPaired ? '/' : '/pair'} replace />
            </Switch>
          </Suspense>
        </ScreenBoundary>
      </main>
      {isPaired && <TabBar />}
    </>
  );
}
