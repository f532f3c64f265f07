import type { PhonePush } from '@/bridge/api.gen';
import { get, post, put } from '@/bridge/http';
import { fromBase64, toBase64 } from '@/lib/base64';
import { createStore } from '@/lib/store';
import { stored } from '../../database';
import { datasetOf } from '../../datasets';
import { syncNow } from '../../syncSchedule';

/** Whether push notifications are turned on, but the subscription has ended and could not be renewed. */
export const isPushBroken = createStore(false);

const timeout = () => AbortSignal.timeout(40_000);

/** Reports whether the person has turned push notifications on. */
export const isTurnedOn = ({ endpoint, expired }: PhonePush): boolean => endpoint !== undefined || expired === true;

/** Returns why this phone cannot subscribe, if there is a reason. */
export function obstacleTo({ allowed, publicKey }: PhonePush) {
  if (!allowed) return 'policy';
  // Only Safari has `standalone`. On an iPhone it offers Web Push only to apps on the Home Screen.
  if (!('PushManager' in window))
    return 'standalone' in navigator && navigator.standalone === false ? 'notInstalled' : 'unsupported';
  if (Notification.permission === 'denied') return 'denied';
  return publicKey === undefined ? 'notReady' : undefined;
}

const keyOf = ({ publicKey = '' }: PhonePush) => fromBase64(publicKey.replaceAll('-', '+').replaceAll('_', '/'));

const hasCurrentKey = ({ options: { applicationServerKey: key } }: PushSubscription, status: PhonePush) =>
  key !== null && toBase64(new Uint8Array(key)) === toBase64(keyOf(status));

/** Runs a task while no other, in any tab, changes the subscription. */
async function withPushManager(task: (manager: PushManager) => Promise<void>): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration();
  if (registration === undefined) throw new Error('the service worker is not registered');
  await navigator.locks.request('holdfast-phone-push', () => task(registration.pushManager));
}

/** Gives the node a working subscription. It replaces one that has expired or belongs to an earlier key. */
async function subscribe(manager: PushManager, status: PhonePush): Promise<void> {
  const earlier = await manager.getSubscription();
  if (earlier !== null && (status.expired === true || !hasCurrentKey(earlier, status))) await earlier.unsubscribe();
  const subscription = await manager.subscribe({ userVisibleOnly: true, applicationServerKey: keyOf(status) });
  await put('/phone/push', {
    body: { endpoint: subscription.endpoint, ...subscription.toJSON().keys },
    signal: timeout(),
  });
  isPushBroken.set(false);
}

/** Asks for permission and subscribes. Safari requires that a tap calls it directly. */
export async function turnOn(status: PhonePush): Promise<void> {
  if ((await Notification.requestPermission()) !== 'granted') return;
  await withPushManager((manager) => subscribe(manager, status));
  await syncNow();
}

export async function turnOff(): Promise<void> {
  await withPushManager(async (manager) => {
    await put('/phone/push', { body: {}, signal: timeout() });
    await (await manager.getSubscription())?.unsubscribe();
  });
  isPushBroken.set(false);
  await syncNow();
}

export async function sendTest(): Promise<void> {
  await post('/phone/push/test', { signal: timeout() }).finally(() => void syncNow());
}

/** Subscribes again if the browser and the node disagree, as after an expiry, a new key or a new pairing. */
async function renewIfChanged(manager: PushManager, downloaded: PhonePush): Promise<void> {
  const own = await manager.getSubscription();
  const differs = (status: PhonePush) =>
    status.publicKey !== undefined &&
    (own === null ? isTurnedOn(status) : own.endpoint !== status.endpoint || !hasCurrentKey(own, status));
  // The person may have turned notifications off since the download.
  const status = differs(downloaded) ? (await get('/phone/data/push', { signal: timeout() })).data : undefined;
  if (status === undefined || !differs(status)) isPushBroken.set(false);
  else if (Notification.permission === 'granted') await subscribe(manager, status);
  else isPushBroken.set(true);
}

/** Checks the subscription after every sync. */
export function keepSubscriptionCurrent(): void {
  let checkedAt = stored.get().session?.syncedAt;
  stored.subscribe(() => {
    const status = datasetOf(stored.get(), 'push');
    const syncedAt = stored.get().session?.syncedAt;
    if (status === undefined || syncedAt === checkedAt || !('PushManager' in window)) return;
    checkedAt = syncedAt;
    withPushManager((manager) => renewIfChanged(manager, status)).catch(() => isPushBroken.set(isTurnedOn(status)));
  });
}
