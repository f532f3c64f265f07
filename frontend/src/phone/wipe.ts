import { clearDatabase } from './database';
import { drafts } from './drafts';
import { pictureCacheName } from './pictureCache';
import { pushedPagesCacheName } from './pushedPages';

/** Deletes all records, pictures, drafts, unsent actions and notifications, and ends the push subscription. Only the app's code stays. */
export async function wipe(): Promise<void> {
  await caches.delete(pushedPagesCacheName);
  await clearDatabase();
  drafts.set([]);
  await caches.delete(pictureCacheName);
  try {
    const registration = await navigator.serviceWorker.getRegistration();
    for (const notification of (await registration?.getNotifications()) ?? []) notification.close();
    await (await registration?.pushManager.getSubscription())?.unsubscribe();
  } catch {
    // A browser without Web Push has none of these.
  }
}
