import { type QueryClient, queryOptions, useQuery } from '@tanstack/react-query';
import type { LocalSignIn } from '@/bridge/api.gen';
import { get, post } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import { heldWrites } from '@/bridge/session';
import { createStore } from '@/lib/store';
import { flushDrafts } from './draftSync';
import { rescueUnsavedText } from './unsavedText';
import { uploads } from './uploads';

/** How often a page asks whether the program has locked the computer. */
const pollMs = 5000;

/** Who may sign in on this computer, and who has. */
export const signInQuery = queryOptions({
  queryKey: keys.signIn,
  queryFn: ({ signal }) => get('/sign-in', { signal }),
  refetchInterval: ({ state }) => (state.data?.enabled === true ? pollMs : false),
  refetchIntervalInBackground: true,
  refetchOnWindowFocus: 'always',
});

/** Returns the state of this computer's sign-in, or undefined while it is unknown. */
export function useSignIn(): LocalSignIn | undefined {
  return useQuery(signInQuery).data;
}

/** True once the page's session is ending. The page then shows nothing until it has reloaded. */
export const isLocking = createStore(false);

/** Rescues the text of unsaved forms, and hides the application. */
export function hidePage(): void {
  rescueUnsavedText();
  isLocking.set(true);
}

/** How long to wait for edits and attachments that are being saved, and how often to look. */
const savingMsMax = 5000;
const savingPollMs = 25;

/** Resolves once no edit or attachment is being saved, or after five seconds. */
export async function waitForSaving(client: QueryClient): Promise<void> {
  const isSaving = () =>
    client.isMutating() > 0 || heldWrites.get() > 0 || uploads.get().some(({ error }) => error === null);
  const deadline = performance.now() + savingMsMax;
  do await new Promise((resolve) => setTimeout(resolve, savingPollMs));
  while (isSaving() && performance.now() < deadline);
}

/**
 * Saves what is being typed, waits up to five seconds for uploads, locks the computer and reloads the page. With `isSwitching`, the sign-in
 * screen suggests nobody.
 */
export async function lockComputer(client: QueryClient, isSwitching: boolean): Promise<void> {
  if (document.activeElement instanceof HTMLElement) document.activeElement.blur(); // some inputs save when they lose the focus
  hidePage();
  await waitForSaving(client);
  await flushDrafts();
  try {
    await post('/sign-in/lock', { body: { switch: isSwitching } });
  } catch (error) {
    isLocking.set(false);
    throw error;
  }
  await discardPage();
}

/** Saves the drafts and loads the start page anew, which is the only sure way to drop all that the page holds about its user. */
export async function discardPage(): Promise<void> {
  await flushDrafts();
  location.replace('/');
}

const activityEvents = ['keydown', 'pointerdown', 'pointermove', 'wheel'] as const;
/** How often input is reported at most. The shortest idle time is a minute. */
const activityMs = 10_000;

/** Tells the program about keyboard and pointer input, which postpones the idle lock. Returns a function that stops that. */
export function reportActivity(): () => void {
  let reportedAt = performance.now();
  const report = () => {
    if (performance.now() - reportedAt < activityMs) return;
    reportedAt = performance.now();
    post('/sign-in/activity').catch(() => undefined); // a refusal means that the computer is locked, which `signInQuery` reports
  };
  const stop = new AbortController();
  for (const name of activityEvents)
    window.addEventListener(name, report, { capture: true, passive: true, signal: stop.signal });
  return () => {
    stop.abort();
  };
}
