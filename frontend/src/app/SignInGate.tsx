import { useQuery, useQueryClient } from '@tanstack/react-query';
import type { RouterHistory } from '@tanstack/react-router';
import { type ReactNode, useLayoutEffect, useState } from 'react';
import type { LocalSignIn } from '@/bridge/api.gen';
import { setExpectedUser } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import { maskNotifications } from '@/bridge/window';
import { SignInScreen } from '@/features/setup/SignInScreen';
import { useStore } from '@/lib/store';
import { fetchDrafts } from '@/state/draftSync';
import { useText } from '@/state/language';
import { readPersonal, startPersonalStorage, writePersonal } from '@/state/personalStorage';
import { discardPage, hidePage, isLocking, reportActivity, signInQuery } from '@/state/signIn';
import { watchTyping } from '@/state/unsavedText';

/** The key of the screen that a person had open last. */
const screenKey = 'screen';

/**
 * Shows the sign-in screen while the computer is locked or still needs its first PIN, and otherwise the application. A page shows the
 * application to one person only: when their session ends, it is loaded anew.
 */
export function SignInGate({ history, children }: { history: RouterHistory; children: ReactNode }) {
  const client = useQueryClient();
  const { data: status, isFetched } = useQuery(signInQuery);
  const isBlocked = status !== undefined && (status.enabled ? status.user === undefined : status.required);
  const signedIn = status?.enabled === true ? status.user : undefined;
  // What the status was when the application was last shown.
  const [shown, setShown] = useState<LocalSignIn>();
  const hasEnded =
    shown !== undefined &&
    (isBlocked || (shown.enabled ? signedIn !== shown.user : signedIn !== undefined && signedIn !== shown.user));
  if (!isBlocked && !hasEnded && shown !== status) setShown(status);
  const isHidden = useStore(isLocking);
  // A layout effect still finds the form fields, and hides them before the next paint.
  useLayoutEffect(() => {
    if (!hasEnded || isLocking.get()) return;
    hidePage();
    void discardPage();
  }, [hasEnded]);
  usePersonalPage(isHidden || hasEnded ? undefined : signedIn, history);

  const enter = async (next: LocalSignIn) => {
    await fetchDrafts().catch(() => undefined); // the application loads them again and reports a failure
    const screen = readPersonal(screenKey);
    if (screen !== null && location.pathname === '/') history.replace(screen);
    client.setQueryData(keys.signIn, next);
    await client.invalidateQueries({ queryKey: keys.prefs });
  };
  if (!isFetched || isHidden) return null;
  return isBlocked && !hasEnded ? <SignInScreen status={status} onSignedIn={enter} /> : children;
}

/**
 * Ties the page to the person who has signed in: requests name them, their input postpones the idle lock, and neither the browser's storage
 * nor the system's notifications keep anything of theirs. It does nothing on a computer without a sign-in.
 */
function usePersonalPage(person: string | undefined, history: RouterHistory): void {
  const mask = useText().signIn.notification;
  // A layout effect runs before the effects in which the first queries start.
  useLayoutEffect(() => {
    if (person === undefined) return undefined;
    setExpectedUser(person);
    startPersonalStorage();
    maskNotifications(mask);
    const stops = [
      reportActivity(),
      watchTyping(),
      history.subscribe(({ location }) => {
        writePersonal(screenKey, location.href);
      }),
    ];
    return () => {
      for (const stop of stops) stop();
    };
  }, [person, history, mask]);
}
