import { Button, Group } from '@mantine/core';
import { IconLock } from '@tabler/icons-react';
import { useEffect, useId, useRef } from 'react';
import { checkSession, leaveForSignIn, otherPersonSignedIn, sessionEnded, signInAgainUrl } from '@/bridge/session';
import { useStore } from '@/lib/store';
import { connected } from '@/state/connection';
import { useText } from '@/state/language';
import classes from './sessionLock.module.css';

/** How often at most typing and clicking are reported, and how often an ended session is checked. */
const activityMs = 30_000;
const recheckMs = 1500;

const activityEvents = ['keydown', 'pointerdown', 'wheel'] as const;

/** Keeps a browser session alive while its person works, and covers the page when it has ended. */
export function SessionLock() {
  const ended = useStore(sessionEnded);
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
  return ended ? <SessionEnded /> : null;
}

/**
 * Hides the page and offers to sign in again in a second window. The page stays mounted, so that everything typed is still there. A native
 * dialog lies above every other overlay and makes them inert.
 */
function SessionEnded() {
  const messages = useText().browserAccess;
  const dialog = useRef<HTMLDialogElement>(null);
  const title = useId();
  const isOtherPerson = useStore(otherPersonSignedIn);
  useEffect(() => {
    dialog.current?.showModal();
    // Shortcuts and Escape must not reach the hidden page. Stopping a key does not prevent its default action here.
    const stop = (event: Event) => {
      event.stopImmediatePropagation();
    };
    window.addEventListener('keydown', stop, { capture: true });
    return () => {
      window.removeEventListener('keydown', stop, { capture: true });
    };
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
        <Button data-mantine-stop-propagation onClick={() => window.open(signInAgainUrl)}>
          {messages.signInAgain}
        </Button>
        <Button data-mantine-stop-propagation variant="default" onClick={leaveForSignIn}>
          {messages.otherPerson}
        </Button>
      </Group>
    </dialog>
  );
}
