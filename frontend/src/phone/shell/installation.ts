/// <reference types="vite-plugin-pwa/vanillajs" />
import { registerSW } from 'virtual:pwa-register';
import { createStore } from '@/lib/store';
import { stored } from '../database';

/** Whether the app's code is stored, so that it starts without a network. */
export const offlineStart = createStore<'installing' | 'ready' | 'failed'>('installing');

/** Holds the function that switches to a new version, once one has been downloaded. */
export const update = createStore<{ apply: () => Promise<void> } | undefined>(undefined);

/** Whether the browser has promised to keep the data when the phone runs out of space. It is undefined until it has answered. */
export const isPersistent = createStore<boolean | undefined>(undefined);

const updateIntervalMs = 60 * 60_000;

/** Asks the browser for persistent storage. */
export async function requestPersistence(): Promise<void> {
  try {
    isPersistent.set(await navigator.storage.persist());
  } catch {
    isPersistent.set(false);
  }
}

/** Registers the service worker, looks for updates, and asks for persistent storage as soon as the phone is paired. */
export function installApp(): void {
  const stop = stored.subscribe(() => {
    if (stored.get().session === undefined) return;
    stop();
    void requestPersistence();
  });
  addEventListener('appinstalled', () => void requestPersistence());
  if (!('serviceWorker' in navigator)) {
    offlineStart.set('failed');
    return;
  }
  void navigator.serviceWorker.ready.then(() => offlineStart.set('ready'));
  const apply = registerSW({
    onNeedRefresh: () => update.set({ apply }),
    onRegisterError: () => offlineStart.set((state) => (state === 'ready' ? state : 'failed')),
    // An installed app can stay open for weeks without loading its page, which is when the browser would look.
    onRegisteredSW: (_, registration) =>
      setInterval(() => void registration?.update().catch(() => undefined), updateIntervalMs),
  });
}
