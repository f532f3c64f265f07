import { navigate } from 'wouter/use-hash-location';
import { createStore, useStore } from '@/lib/store';
import { stored } from '../../database';
import { datasetOf } from '../../datasets';
import { deletePushedPage, type PushedPage, readPushedPages, savePushedPage } from '../../pushedPages';
import { isSuperseded, type ShownPage } from './openPages';

const inbox = createStore<readonly PushedPage[]>([]);

const isObsolete = (page: PushedPage, state = stored.get()) =>
  isSuperseded(page, datasetOf(state, 'pages')?.pages ?? [], Date.parse(state.session?.syncedAt ?? ''));

/** Returns the pushed pages that no sync has caught up with. */
export function usePushedPages(): PushedPage[] {
  const state = useStore(stored);
  return useStore(inbox).filter((page) => !isObsolete(page, state));
}

async function reload(): Promise<void> {
  const pages = await readPushedPages();
  inbox.set(pages.filter((page) => !isObsolete(page)));
  await Promise.all(pages.filter((page) => isObsolete(page)).map(deletePushedPage));
}

/** Closes the notification of a page that the person has acknowledged or dismissed. An acknowledged one stays readable until the next sync. */
export async function markAnswered({ incident, pushed }: ShownPage): Promise<void> {
  if (pushed)
    await (pushed.isWithheld ? deletePushedPage(pushed) : savePushedPage({ ...pushed, acknowledgedAt: Date.now() }));
  await reload();
  if (!('PushManager' in window)) return;
  const registration = await navigator.serviceWorker.getRegistration();
  for (const notification of (await registration?.getNotifications({ tag: incident })) ?? []) notification.close();
}

/** Follows what the service worker stores, and opens the first screen when the person taps a notification. */
export function watchPushedPages(): void {
  if (!('serviceWorker' in navigator)) return;
  void reload();
  stored.subscribe(() => void reload());
  document.addEventListener('visibilitychange', () => void reload());
  navigator.serviceWorker.addEventListener('message', ({ data }) => {
    void reload();
    if (data !== 'showPages') return;
    navigate('/');
    scrollTo(0, 0);
  });
}
