import { createECDH, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtemp, readFile } from 'node:fs/promises';
import { createServer } from 'node:https';
import { createRequire } from 'node:module';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import type { Page } from '@playwright/test';
import { createCertificate } from './certificate';
import { phoneOrigin } from './phone';
import type { World } from './world';

/** Starts a push service on loopback. It decrypts with http_ece, which shares no code with the node's library. */
export async function startPushService(world: World) {
  const ece = createRequire(import.meta.url)('http_ece') as { decrypt: (body: Buffer, parameters: object) => Buffer };
  const pem = await readFile(await createCertificate(await mkdtemp(join(world.folder, 'push-'))), 'utf8');
  const privateKey = createECDH('prime256v1');
  const keys = { p256dh: privateKey.generateKeys('base64url'), auth: randomBytes(16).toString('base64url') };
  const received: string[] = [];
  const expiredPaths = new Set<string | undefined>();
  const server = createServer({ key: pem, cert: pem }, (request, response) => {
    void buffer(request).then((body) => {
      if (expiredPaths.has(request.url)) return response.writeHead(410).end();
      received.push(ece.decrypt(body, { version: 'aes128gcm', privateKey, authSecret: keys.auth }).toString());
      return response.writeHead(201).end();
    });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  world.onClose(() => server[Symbol.asyncDispose]());
  const host = `127.0.0.1:${String((server.address() as AddressInfo).port)}`;
  const settings = {
    phone_push: true,
    push_hosts: [host],
    trusted_certificate: pem.slice(pem.indexOf('-----BEGIN CERT')),
  };
  return { subscriptions: { host, keys }, settings, received, expiredPaths };
}

/** Runs in the page. It makes the browser subscribe at the local push service, with the paths /1, /2 and so on, instead of at its vendor's. */
export function subscribeLocally({ host, keys }: { host: string; keys: object }): void {
  if (!isSecureContext) return;
  let count = 0;
  let current: object | null = null;
  const create = (options: object) => ({
    endpoint: `https://${host}/${String(++count)}`,
    options,
    toJSON: () => ({ keys }),
    unsubscribe: () => Promise.resolve((current = null)),
  });
  Object.assign(PushManager.prototype, {
    getSubscription: () => Promise.resolve(current),
    subscribe: (options: object) => Promise.resolve((current ??= create(options))),
  });
  Object.defineProperty(Notification, 'permission', { value: 'granted' }); // a headless browser always denies it
  Notification.requestPermission = () => Promise.resolve('granted');
}

/** Hands a decrypted payload to the app's service worker, and returns the title of the notification that it asks the browser to show. */
export async function deliverPush(page: Page, data: string): Promise<string | undefined> {
  const shown = await page
    .context()
    .serviceWorkers()[0]
    ?.evaluateHandle(() => ({
      title: new Promise<string>((showNotification) =>
        Object.assign(ServiceWorkerRegistration.prototype, { showNotification }),
      ),
    }));
  const session = await page.context().newCDPSession(page);
  const registered = new Promise<string>((resolve) =>
    session.on(
      'ServiceWorker.workerRegistrationUpdated',
      ({ registrations: [own] }) => own && resolve(own.registrationId),
    ),
  );
  await session.send('ServiceWorker.enable');
  await session.send('ServiceWorker.deliverPushMessage', {
    origin: phoneOrigin,
    registrationId: await registered,
    data,
  });
  return shown?.evaluate(({ title }) => title);
}
