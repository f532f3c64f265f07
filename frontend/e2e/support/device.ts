import { join } from 'node:path';
import { expect } from '@playwright/test';
import { runCommand, HoldfastProcess } from './process';

/** The site code of the clusters in journeys. */
export const siteCode = 'LYO';

/** The initial content of a new site. */
export interface SiteOptions {
  starter?: boolean;
  sample?: boolean;
  /** the number of past tickets in the sample organisation */
  tickets?: number;
  language?: 'en' | 'de';
}

/** A data folder and the Holdfast process that runs on it. */
export class Device {
  private process: HoldfastProcess | null = null;

  constructor(
    readonly name: string,
    /** the device's data folder, which is removed when the journey ends */
    readonly folder: string,
    private readonly args: string[],
    /** the path of the binary */
    private readonly program: string,
  ) {}

  static desktop(program: string, name: string, parent: string): Device {
    return new Device(
      name,
      join(parent, name),
      ['serve', '--listen', '127.0.0.1:0', '--peers', '127.0.0.1:0'],
      program,
    );
  }

  /** Creates a node that bootstraps a cluster. It keeps its address across restarts. */
  static node(program: string, name: string, parent: string, address: string): Device {
    return new Device(
      name,
      join(parent, name),
      ['node', '--listen', address, '--bootstrap', '--cluster', 'Works', '--site', siteCode, '--modules', 'all'],
      program,
    );
  }

  /** Starts the process. `variables` are extra environment variables, such as those that unlock an encrypted folder. */
  async start(variables: Record<string, string> = {}): Promise<this> {
    this.process = await HoldfastProcess.start(this.program, [...this.args, '--data', this.folder], variables);
    return this;
  }

  /** Ends the process in an orderly way if it is running. */
  async stop(): Promise<void> {
    await this.process?.stop();
    this.process = null;
  }

  /** Kills the process if it is running. */
  async kill(): Promise<void> {
    const { process } = this;
    this.process = null;
    await process?.kill();
  }

  /** The sign-in URL, including the token. */
  get address(): string {
    const { url, token } = this.ready;
    return `${url}/?token=${token}`;
  }

  /** Enables the gateway from the next start on. With the path of a PEM file that holds a certificate and its key, it uses HTTPS. */
  openGateway(certificate?: string): Promise<void> {
    this.args.push('--gateway', '127.0.0.1:0');
    if (certificate !== undefined) this.args.push('--gateway-certificate', certificate);
    return Promise.resolve();
  }

  get portal(): string {
    return this.ready.gateway?.['portal'] ?? '';
  }

  private get ready() {
    if (this.process === null) throw new Error(`${this.name} does not run`);
    return this.process.ready;
  }

  /** Creates an invite for a desktop and returns its text. */
  async invite(): Promise<string> {
    const out = await runCommand(this.program, 'invite', '--data', this.folder, '--role', 'desktop', '--json');
    return (JSON.parse(out) as { text: string }).text;
  }

  /** Joins a cluster with an invite. Call it before `start`. */
  async join(invite: string, person: string): Promise<this> {
    await runCommand(
      this.program,
      'join',
      '--data',
      this.folder,
      invite,
      '--person',
      person,
      '--device',
      `Desktop ${this.name}`,
    );
    return this;
  }

  /** Creates a new site on this device. Call it before `start`. */
  async found(person: string, pack: SiteOptions = {}): Promise<this> {
    const flags = Object.entries(pack).map(([flag, value]) => `--${flag}=${String(value)}`);
    await runCommand(
      this.program,
      'init',
      '--data',
      this.folder,
      '--site',
      siteCode,
      '--name',
      'Lyon office',
      '--person',
      person,
      '--modules=all',
      ...flags,
    );
    return this;
  }

  /** Imports a ServiceNow event log, whether or not the device is running. */
  async importLog(file: string): Promise<void> {
    await runCommand(this.program, 'import', '--data', this.folder, '--as', 'servicenow-log', file);
  }

  /** Creates an incident with the device's user as the requester and all required fields. */
  async incident(fields: Record<string, unknown>): Promise<{ id: string }> {
    const me = await this.call<{ person: { id: string } }>('GET', '/me');
    return this.call<{ id: string }>('POST', '/records/incident', {
      fields: { caller: me.person.id, channel: 'phone', ...fields },
    });
  }

  /** Waits until this device has a record and its edits here are committed. Opening a record earlier logs a 404, which fails a journey. */
  async waitForRecord(id: string): Promise<void> {
    await expect(async () => {
      const { pending } = await this.call<{ pending: number }>('GET', `/records/${id}`);
      expect(pending, `pending edits of ${id} on ${this.name}`).toBe(0);
    }).toPass({ timeout: 20_000 });
  }

  /** Waits until this device has the person who uses another device. Those who joined earlier learn of a newcomer only by sync. */
  async waitForUserOf(other: Device): Promise<void> {
    const { person } = await other.call<{ person: { id: string } }>('GET', '/me');
    await this.waitForRecord(person.id);
  }

  /** Calls the API, typically to set up a journey's data. */
  async call<T>(method: string, path: string, body?: unknown): Promise<T> {
    const { url, token } = this.ready;
    const response = await fetch(`${url}/api/v1${path}`, {
      method,
      headers: { Authorization: `Bearer ${token}`, 'Content-Type': 'application/json' },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${path} on ${this.name}: ${String(response.status)} ${text}`);
    return (text === '' ? undefined : JSON.parse(text)) as T;
  }
}
