/// <reference lib="webworker" />
import { type PushedPage, savePushedPage } from '../pushedPages';

declare const self: ServiceWorkerGlobalScope;

/** `channel.PushMessage` in Go. A test message has no page. */
interface PushMessage {
  title: string;
  text: string;
  page?: Omit<PushedPage, 'title' | 'text' | 'receivedAt'>;
}

/** Browsers end the subscription of an app that shows nothing for a push, so even an unreadable one gets a notification. */
function parseMessage(data: PushMessageData | null): PushMessage {
  const fallback = { title: 'Holdfast', text: '' };
  try {
    return { ...fallback, ...(data?.json() as Partial<PushMessage> | undefined) };
  } catch {
    return fallback;
  }
}

/** Returns the phone app's windows. The full interface has the same origin. */
async function appWindows(): Promise<WindowClient[]> {
  const all = await self.clients.matchAll({ type: 'window', includeUncontrolled: true });
  return all.filter(({ url }) => url.startsWith(self.registration.scope));
}

async function receive({ title, text, page }: PushMessage): Promise<void> {
  const options = {
    body: text,
    icon: 'icon-192.png',
    tag: page?.incident ?? 'test',
    renotify: true, // a repeated page replaces the earlier notification, and must sound again
    requireInteraction: page !== undefined,
    vibrate: [400, 200, 400, 200, 400],
  };
  // A full storage must not silence the page.
  await Promise.allSettled([
    self.registration.showNotification(title, options),
    page && savePushedPage({ ...page, title, text, receivedAt: Date.now() }),
  ]);
  for (const client of await appWindows()) client.postMessage('sync');
}

async function openApp(): Promise<void> {
  const [client] = await appWindows();
  client?.postMessage('showPages');
  await (client?.focus() ?? self.clients.openWindow(self.registration.scope));
}

/** Reports a subscription that the browser has replaced. If the gateway is out of reach, the app does so after its next sync. */
async function renewSubscription({ oldSubscription, newSubscription }: PushSubscriptionChangeEvent): Promise<void> {
  const renewed =
    newSubscription ?? (oldSubscription && (await self.registration.pushManager.subscribe(oldSubscription.options)));
  if (!renewed) return;
  await self.fetch('/api/v1/phone/push', {
    method: 'PUT',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ endpoint: renewed.endpoint, ...renewed.toJSON().keys }),
  });
}

/** Shows and stores pushed pages, opens the app on a tap, and keeps the subscription current. */
export function listenForPush(): void {
  self.addEventListener('push', (event) => event.waitUntil(receive(parseMessage(event.data))));
  self.addEventListener('pushsubscriptionchange', (event) => event.waitUntil(renewSubscription(event)));
  self.addEventListener('notificationclick', (event) => {
    event.notification.close();
    event.waitUntil(openApp());
  });
}
