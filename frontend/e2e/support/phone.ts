import { createHash, X509Certificate } from 'node:crypto';
import { mkdtemp, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type BrowserContextOptions, chromium, devices, type Page } from '@playwright/test';
import { accessibilityViolations } from './accessibility';
import { createCertificate } from './certificate';
import type { Device, SiteOptions } from './device';
import { PhoneNetwork } from './phoneNetwork';
import { expect, journey, type World } from './world';

/** The address of browser access. Each phone's browser resolves it to its own `PhoneNetwork`, and resolves no other name. */
export const phoneOrigin = 'https://holdfast.test';

const viewport = { width: 360, height: 740 };

/** A device that runs a gateway with HTTPS. */
export interface Gateway {
  device: Device;
  /** the path of its PEM file */
  certificate: string;
}

/** Sets up browser access with phones allowed, and returns its record's id. `settings` are further fields, such as `phone_push`. */
export async function allowPhones(administrator: Device, settings: object = {}): Promise<string> {
  const fields = { title: 'Holdfast', url: phoneOrigin, allow_phones: true, ...settings };
  const { id } = await administrator.call<{ id: string }>('POST', '/records/browser_access', { fields });
  await administrator.waitForRecord(id);
  return id;
}

/** Like `World.site`, with phones allowed. Ada's desktop is the node and runs the gateway. */
export async function siteWithPhones(world: World, pack: SiteOptions = {}, settings: object = {}) {
  const certificate = await createCertificate(world.folder);
  const desktop = await world.site('A', pack, (device) => device.openGateway(certificate));
  return {
    ...desktop,
    gateway: { device: desktop.device, certificate },
    access: await allowPhones(desktop.device, settings),
  };
}

/** Like `World.office`, with phones allowed and the gateway on the node. */
export async function officeWithPhones(world: World, settings: object = {}) {
  const certificate = await createCertificate(world.folder);
  const office = await world.office(certificate);
  const access = await allowPhones(office.a.device, settings);
  await office.b.device.waitForRecord(access);
  return { ...office, gateway: { device: office.node, certificate }, access };
}

/** Returns a committed pairing link for a desktop's user or, if that is an administrator, for another person. */
export async function pairingLink(desktop: Device, person?: string): Promise<string> {
  const id = person ?? (await desktop.call<{ person: { id: string } }>('GET', '/me')).person.id;
  const { url, phone } = await desktop.call<{ url: string; phone: string }>('POST', `/people/${id}/pairing-link`);
  await desktop.waitForRecord(phone);
  return url;
}

interface PhoneOptions extends Pick<BrowserContextOptions, 'locale' | 'colorScheme' | 'permissions'> {
  /** A .y4m or .mjpeg file that the camera shows. For a QR code, `mockCameraWithQrCode` needs no file. */
  cameraFile?: string;
}

/** Returns the flags of a browser that trusts one certificate. A service worker does not install if errors are merely ignored. */
function browserFlags(pem: string, port: number, cameraFile: string | undefined): string[] {
  const key = new X509Certificate(pem).publicKey.export({ type: 'spki', format: 'der' });
  return [
    ...(journey.info().project.use.launchOptions?.args ?? []),
    `--ignore-certificate-errors-spki-list=${createHash('sha256').update(key).digest('base64')}`,
    `--host-resolver-rules=MAP ${new URL(phoneOrigin).host} 127.0.0.1:${String(port)}, MAP * ~NOTFOUND`,
    '--no-proxy-server',
    ...(cameraFile === undefined
      ? []
      : [
          '--use-fake-ui-for-media-stream',
          '--use-fake-device-for-media-stream',
          `--use-file-for-fake-video-capture=${cameraFile}`,
        ]),
  ];
}

/** Chromium's emulation of a small Android phone, with a profile that survives a restart. It is closed when the journey ends. */
export class Phone {
  private isOffline = false;

  private constructor(
    /** `restart` replaces the page, so do not keep it or its locators. */
    public page: Page,
    readonly network: PhoneNetwork,
    private readonly launch: () => Promise<Page>,
  ) {}

  /** Starts a phone that has never opened the app. */
  static async start(world: World, gateway: Gateway, { cameraFile, ...options }: PhoneOptions = {}): Promise<Phone> {
    const pem = await readFile(gateway.certificate, 'utf8');
    const network = new PhoneNetwork(pem, () => new URL(gateway.device.portal).port);
    world.onClose(() => network.close());
    const args = browserFlags(pem, await network.listen(), cameraFile);
    const profile = await mkdtemp(join(world.folder, 'phone-'));
    const launch = async () => {
      const context = await chromium.launchPersistentContext(profile, {
        ...devices['Pixel 7'],
        viewport,
        deviceScaleFactor: 1,
        locale: 'en-GB',
        ...options,
        args,
      });
      world.onClose(() => context.close());
      const page = context.pages()[0] ?? (await context.newPage());
      world.watch('Phone', page, /^Failed to load resource|when fetching the script/); // failed requests are normal for a phone
      return page;
    };
    return new Phone(await launch(), network, launch);
  }

  /** Pairs the phone with `pairingLink`, in any language, and waits until it can work offline. */
  async pair(desktop: Device, person?: string): Promise<void> {
    await this.page.goto(await pairingLink(desktop, person));
    await this.page.locator('form:has(input[required]) [type=submit]').tap();
    await this.page.waitForURL(`${phoneOrigin}/phone/#/`);
    await this.waitUntilInstalled();
    await this.waitUntilSynced();
  }

  /** Opens a screen, such as `/outbox`. */
  async open(path = '/'): Promise<void> {
    await this.page.goto(`${phoneOrigin}/phone/#${path}`);
    await this.page.getByRole('heading', { level: 1 }).waitFor();
  }

  /** Turns flight mode on. */
  async goOffline(): Promise<void> {
    this.isOffline = true;
    this.network.disconnect();
    await this.page.context().setOffline(true);
  }

  /** Turns flight mode off, or restores the network after a planned failure. The app then syncs. */
  async goOnline(): Promise<void> {
    this.network.connect();
    if (this.isOffline) await this.page.context().setOffline(false);
    else await this.requestSync();
    this.isOffline = false;
  }

  /** Quits the browser, starts it again and opens a screen. The network stays as it is. */
  async restart(path = '/'): Promise<void> {
    await this.relaunch();
    await this.open(path);
  }

  /** Quits the browser, and starts it again with an empty page. */
  async relaunch(): Promise<void> {
    await this.page.context().close();
    this.page = await this.launch();
    await this.page.context().setOffline(this.isOffline);
  }

  /** Makes the app sync, as it does when it comes to the foreground. */
  async requestSync(): Promise<void> {
    await this.page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
  }

  /** Waits until the service worker has stored the app and controls the page. */
  async waitUntilInstalled(): Promise<void> {
    await expect.poll(() => this.page.evaluate(() => navigator.serviceWorker.controller?.state)).toBe('activated');
  }

  /** Syncs until the data and its pictures are fresh, and the outbox holds only actions that were refused or parked. */
  async waitUntilSynced(): Promise<void> {
    const syncedAt = async () => (await this.stored<{ syncedAt?: string }>('session'))[0]?.syncedAt;
    await expect(async () => {
      const before = await syncedAt();
      await this.requestSync();
      await this.page.evaluate(() => navigator.locks.request('holdfast-phone-sync', () => undefined));
      expect(await syncedAt(), 'the time of the last sync').not.toBe(before);
      const actions = await this.stored<{ state: string }>('actions');
      expect(actions.filter(({ state }) => state !== 'refused' && state !== 'parked')).toEqual([]);
    }).toPass({ timeout: 30_000 });
  }

  /** Returns everything in one of the app's IndexedDB stores. */
  stored<T>(store: string): Promise<T[]> {
    return this.page.evaluate(async (name) => {
      const resultOf = <R>(request: IDBRequest<R>) =>
        new Promise<R>((resolve, reject) => {
          request.addEventListener('success', () => resolve(request.result));
          request.addEventListener('error', () => reject(new Error(request.error?.message)));
        });
      const database = await resultOf(indexedDB.open('holdfast-phone'));
      return resultOf(database.transaction(name).objectStore(name).getAll() as IDBRequest<T[]>).finally(() =>
        database.close(),
      );
    }, store);
  }

  /** Checks the current screen for WCAG violations in both colour schemes, and that it does not scroll sideways. */
  async expectAccessible(): Promise<void> {
    const isDark = await this.page.evaluate(() => matchMedia('(prefers-color-scheme: dark)').matches);
    // The whole screen is shown, because axe takes a control that is partly scrolled under a bar for one that is too small.
    const height = await this.page.evaluate(() => document.documentElement.scrollHeight);
    await this.page.setViewportSize({ ...viewport, height });
    expect(await accessibilityViolations(this.page, true)).toEqual([]);
    await this.page.setViewportSize(viewport);
    await this.page.emulateMedia({ colorScheme: isDark ? 'dark' : 'light' });
    expect(await this.page.evaluate(() => document.documentElement.scrollWidth), 'the width of the page').toBe(
      viewport.width,
    );
  }
}
