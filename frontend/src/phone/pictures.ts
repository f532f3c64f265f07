import { ApiError } from '@/bridge/http';
import { phoneApi } from '@/bridge/phone';
import { stored } from './database';
import { pictureCacheName, picturePathPattern } from './pictureCache';

const picturesMax = 300;

/**
 * Stores the pictures that the datasets mention, and deletes all others. It stops downloading when `isInterrupted` returns true, and skips
 * pictures that the node does not have.
 */
export async function syncPictures(isInterrupted: () => boolean): Promise<void> {
  const mentioned = new Set(JSON.stringify(stored.get().datasets).match(new RegExp(picturePathPattern, 'g')));
  const missing = new Set([...mentioned].slice(0, picturesMax));
  const cache = await caches.open(pictureCacheName);
  for (const request of await cache.keys())
    if (!missing.delete(new URL(request.url).pathname)) await cache.delete(request);
  for (const path of missing) {
    if (isInterrupted()) return;
    try {
      await cache.put(path, new Response(await phoneApi.picture(path)));
    } catch (error) {
      if (!(error instanceof ApiError) || error.status === 0) return;
    }
  }
}
