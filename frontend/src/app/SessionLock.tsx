import { Button, Group } from '@mantine/core';
import { IconLock } from '@tabler/icons-react';
import { useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useEffect, useId, useRef, useState } from 'react';
import { checkSession, leaveForSignIn, otherPersonSignedIn, sessionEnded, signInAgainUrl } from '@/bridge/session';
import { setWindowTitle } from '@/bridge/window';
import { useStore } from '@/lib/store';
import { connected } from '@/state/connection';
import { useText } from '@/state/language';
import { waitForSaving } from '@/state/signIn';
import { rescueUnsavedText, watchTyping } from '@/state/unsavedText';
import { dialogOpened, overlayClosed } from '@/ui/overlays';
import classes from './sessionLock.module.css';

/** How often at most typing and clicking are reported, and how often an ended session is checked. */
const activityMs = 30_000;
const recheckMs = 1500;

const activityEvents = ['keydown', 'pointerdown', 'wheel'] as const;

/** Keeps a browser session alive while its person works, and replaces the application with a dialog when it has ended. */
export function SessionLock({ children }: { children: ReactNode }) {
  const ended = useStore(sessionEnded);
  const isPageRemoved = usePageRemoval(ended);
  const isConnected = useStore(connected);
  // The gateway closes the event stream when the session ends.
  useEffect(() => {
    if (!isConnected) void checkSession();
  }, [isConnected]);
  useEffect(() => {
    if (isConnected && !ended) return undefined;
    const timer = setInterval(() => void checkSession(), recheckMs);
    return () => {
      clearInterval(timer);
    };
  }, [isConnected, ended]);
  useEffect(() => {
    let reported = performance.now();
    const report = () => {
      if (performance.now() - reported < activityMs) return;
      reported = performance.now();
      void checkSession(true);
    };
    for (const name of activityEvents) window.addEventListener(name, report, { capture: true, passive: true });
    return () => {
      for (const name of activityEvents) window.removeEventListener(name, report, { capture: true });
    };
  }, []);
  return (
    <>
      {!isPageRemoved && children}
      {ended && <SessionEnded />}
    </>
  );
}

/**
 * Reports whether the application must be left out of the document, and rescues the text of unsaved forms before it is. Unlike on a locked
 * computer, the page is not reloaded: the node accepts no drafts without a session, so the latest ones exist only in memory.
 */
function usePageRemoval(ended: boolean): boolean {
  const client = useQueryClient();
  const [isRemoved, setRemoved] = useState(false);
  useEffect(watchTyping, []);
  useEffect(
    () =>
      sessionEnded.subscribe(() => {
        if (!sessionEnded.get()) return;
        if (document.activeElement instanceof HTMLElement) document.activeElement.blur(); // some inputs save when they lose the focus
        rescueUnsavedText();
        setRemoved(true);
      }),
    [],
  );
  useEffect(() => {
    if (!isRemoved) return;
    setWindowTitle('Holdfast');
    client.removeQueries({ type: 'inactive' });
  }, [isRemoved, client]);
  // The edits that waited for the sign-in are saved first. Otherwise their forms would offer the same text again.
  useEffect(() => {
    if (ended || !isRemoved) return;
    void waitForSaving(client).then(() => {
      setRemoved(sessionEnded.get());
    });
  }, [ended, isRemoved, client]);
  return isRemoved;
}

/** Offers to sign in again in a second window, so that this page keeps its drafts and the edits that it could not save. */
function SessionEnded() {
  const messages = useText().browserAccess;
  const dialog = useRef<HTMLDialogElement>(null);
  const title = useId();
  const isOtherPerson = useStore(otherPersonSignedIn);
  useEffect(() => {
    if (dialog.current === null) return undefined;
    dialog.current.showModal();
    dialogOpened(dialog.current);
    return overlayClosed;
  }, []);
  return (
    <dialog ref={dialog} className={classes.lock} aria-labelledby={title} onClose={() => dialog.current?.showModal()}>
      <IconLock size={32} stroke={1.5} aria-hidden />
      <h2 id={title}>{messages.ended}</h2>
      <p>{messages.endedHint}</p>
      {isOtherPerson && (
        <p role="alert" className={classes.reason}>
          {messages.otherPersonSignedIn}
        </p>
      )}
      <Group justify="center">
        <Button onClick={() => window.open(signInAgainUrl)}>{messages.signInAgain}</Button>
        <Button variant="default" onClick={leaveForSignIn}>
          {messages.otherPerson}
        </Button>
      </Group>
    </dialog>
  );
}
