import { sessionPerson } from '@/lib/browserSession';
import { createStore } from '@/lib/store';

const signInPath = '/sign-in/';

/** The header with which the gateway refuses this page's requests once somebody else has signed in. */
export function sessionHeader(): Record<string, string> {
  const person = sessionPerson();
  return person === undefined ? {} : { 'Holdfast-User': person };
}

/** True from the end of the browser session until the same person has signed in again. */
export const sessionEnded = createStore(false);

/** True while this browser is signed in as somebody other than the person for whom the page was loaded. */
export const otherPersonSignedIn = createStore(false);

/** The number of writes that were refused because the session had ended, and have not been answered since. */
export const heldWrites = createStore(0);

/** Marks the session as ended, and resolves once the person has signed in again. Closing the page asks first if `holdsInput`. */
export function waitForSignIn(holdsInput: boolean): Promise<void> {
  sessionEnded.set(true);
  const warn = (event: Event) => {
    event.preventDefault();
  };
  if (holdsInput) window.addEventListener('beforeunload', warn);
  return new Promise((resolve) => {
    const stop = sessionEnded.subscribe(() => {
      stop();
      window.removeEventListener('beforeunload', warn);
      resolve();
    });
  });
}

/** Asks whether the session is still valid, and updates `sessionEnded`. With `active`, it also restarts the idle timeout. */
export async function checkSession(active = false): Promise<void> {
  const init = { method: active ? 'POST' : 'GET', headers: sessionHeader() };
  const response = await fetch(`${signInPath}session`, init).catch(() => undefined);
  // A server that is unreachable or failing says nothing about the session. 404 means that browser access is off.
  if (response === undefined || response.status >= 500) return;
  sessionEnded.set(!response.ok);
  const problem = (await response.json().catch(() => undefined)) as { code?: string } | undefined;
  otherPersonSignedIn.set(problem?.code === 'other_person');
}

/** The sign-in page for a second window, which closes itself afterwards. */
export const signInAgainUrl = `${signInPath}?next=${encodeURIComponent(`${signInPath}done`)}`;

/** Replaces this page with the sign-in page. */
export function leaveForSignIn(): void {
  location.replace(signInPath);
}

/** Ends the session on the server and opens the sign-in page. Returns false if the server did not confirm it. */
export async function signOut(): Promise<boolean> {
  const response = await fetch(`${signInPath}sign-out`, { method: 'POST' }).catch(() => undefined);
  if (response?.ok === true) leaveForSignIn();
  return response?.ok === true;
}
