import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Browser, type BrowserContextOptions, test as base, expect, type Page } from '@playwright/test';
import { Frame } from '../pages/frame';
import { type SiteOptions, Device } from './device';
import { readEnvironment } from './environment';
import { reserveAddress } from './ports';

/** A desktop device and its browser window. */
export interface Desktop {
  device: Device;
  page: Page;
  frame: Frame;
}

/** The devices and windows of one journey, in a temporary folder. Everything is removed when the journey ends. */
export class World {
  private readonly devices: Device[] = [];
  private readonly complaints: string[] = [];
  private readonly cleanUps: (() => unknown)[] = [];

  private constructor(
    private readonly browser: Browser,
    readonly folder: string,
    private readonly program: string,
  ) {}

  static async create(browser: Browser, program: string): Promise<World> {
    return new World(browser, await mkdtemp(join(tmpdir(), 'holdfast-journey-')), program);
  }

  /** Starts a desktop that has not been set up. */
  async fresh(name: string, variables: Record<string, string> = {}): Promise<Desktop> {
    return this.open(await this.keep(Device.desktop(this.program, name, this.folder)).start(variables));
  }

  /** Starts a node that bootstraps a cluster. With the path of a certificate, it runs a gateway. */
  async node(certificate?: string): Promise<Device> {
    const node = this.keep(Device.node(this.program, 'Node', this.folder, await reserveAddress()));
    if (certificate !== undefined) await node.openGateway(certificate);
    return node.start();
  }

  /** Starts a desktop that has joined the node's cluster. The first person to join is the administrator. */
  async joined(name: string, node: Device, person: string): Promise<Desktop> {
    return this.open(await this.startJoined(name, node, person));
  }

  /** Starts a standalone desktop with its own site, owned by Ada. `prepare` runs before it starts. */
  async site(
    name: string,
    pack: SiteOptions = {},
    prepare: (device: Device) => Promise<void> = () => Promise.resolve(),
  ): Promise<Desktop> {
    const device = await this.keep(Device.desktop(this.program, name, this.folder)).found('Ada Lovelace', pack);
    await prepare(device);
    return this.open(await device.start());
  }

  /** Starts a node and the desktops of Ada, the administrator, and Blaise. */
  async office(certificate?: string): Promise<{ node: Device; a: Desktop; b: Desktop }> {
    const node = await this.node(certificate);
    // Ada must join first to become the administrator; her window loads while Blaise joins.
    const first = await this.startJoined('A', node, 'Ada Lovelace');
    const [a, b] = await Promise.all([this.open(first), this.joined('B', node, 'Blaise Pascal')]);
    return { node, a, b };
  }

  /** Opens a window on a device. Each gets its own browser context, because all devices share one host name and would share cookies. */
  async open(device: Device, options: BrowserContextOptions = {}): Promise<Desktop> {
    const context = await this.browser.newContext({
      viewport: { width: 1280, height: 800 },
      locale: 'en-GB',
      ...options,
    });
    const page = await context.newPage();
    this.watch(device.name, page);
    await page.goto(device.address);
    // The load event fires before the application has started and listens to keys.
    await page.getByRole('heading', { level: 1 }).first().waitFor();
    return { device, page, frame: new Frame(page) };
  }

  /** Collects the errors that a page throws, and those that it logs unless they are `expected`. */
  watch(name: string, page: Page, expected?: RegExp): void {
    page.on('console', (message) => {
      if (message.type() === 'error' && expected?.test(message.text()) !== true)
        this.complaints.push(`${name}: ${message.text()} (${page.url()})`);
    });
    page.on('pageerror', (error) => {
      this.complaints.push(`${name}: ${error.message} (${page.url()})`);
    });
  }

  /** Runs a function when the journey ends, before its folder is removed. */
  onClose(cleanUp: () => unknown): void {
    this.cleanUps.push(cleanUp);
  }

  /** Returns and clears the script, style and request errors that the windows have logged. */
  takeComplaints(): string[] {
    return this.complaints.splice(0);
  }

  async close(): Promise<void> {
    for (const cleanUp of this.cleanUps) await cleanUp();
    await Promise.all(this.browser.contexts().map((context) => context.close()));
    await Promise.all(this.devices.map((device) => device.kill()));
    await rm(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }

  private async startJoined(name: string, node: Device, person: string): Promise<Device> {
    const device = this.keep(Device.desktop(this.program, name, this.folder));
    await device.join(await node.invite(), person);
    return device.start();
  }

  private keep(device: Device): Device {
    this.devices.push(device);
    return device;
  }
}

/** The test function with a `world` fixture. A journey fails if any window logged an error. */
export const journey = base.extend<{ world: World; program: string }>({
  program: [readEnvironment().binary, { option: true }],
  world: async ({ browser, program }, provide) => {
    const world = await World.create(browser, program);
    try {
      await provide(world);
      expect.soft(world.takeComplaints(), 'what windows complained about').toEqual([]);
    } finally {
      await world.close();
    }
  },
});

export { expect };
