import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from '@playwright/test';
import { Device } from '../support/device';
import { readEnvironment } from '../support/environment';
import { runCommand } from '../support/process';
import { type Click, measureClick, type Sample, waitForStart } from './inPage';
import { type Tab, withWebKit } from './webKit';

const tickets = 100_000;
const rounds = 5;

const { binary, out } = readEnvironment();
const desktop = join(dirname(binary), 'holdfast-desktop');
const device = Device.desktop(binary, 'speed-site', out);

// Creating the site takes about a minute, so it is kept for the next run.
test.beforeAll(async () => {
  if (!existsSync(device.folder)) await device.found('Ada Lovelace', { tickets });
  await device.start();
});
test.afterAll(() => device.kill());

/** A hand rests on its target for about this long before it clicks. */
const restMs = 200;

const link = (path: string, pointingMs: number): Click => ({ selector: `nav a[href="${path}"]`, index: 0, pointingMs });
const row = (index: number, pointingMs: number): Click => ({
  selector: 'main [role="rowgroup"] [role="row"]',
  index,
  pointingMs,
});

const visits = [
  { when: 'first', pointingMs: restMs },
  { when: 'later', pointingMs: restMs },
  { when: 'later', pointingMs: restMs },
  { when: 'later, without pointing', pointingMs: 0 },
];

/** Returns the named clicks that follow a start. Each round opens other tickets. */
const clicksOf = (round: number): [string, Click][] => [
  ...visits.flatMap(({ when, pointingMs }, visit): [string, Click][] => [
    [`ticket list, ${when}`, link('/tickets', pointingMs)],
    [`ticket, ${when}`, row(round * visits.length + visit, pointingMs)],
    [`assets, ${when}`, link('/assets', pointingMs)],
  ]),
  ...[1, 2, 3].flatMap((pages): [string, Click][] => [
    ['ticket list, later', link('/tickets', restMs)],
    ['ticket, not loaded ahead, without pointing', { ...row(10 + round, 0), scrollTop: pages * 1500 }],
  ]),
];

const median = (values: number[]) => values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? Number.NaN;

/** Loads the interface `rounds` times, makes the visits after each load, and prints one JSON line for each result. */
async function measure(browser: string, tab: Tab): Promise<void> {
  const samples = new Map<string, Sample[]>();
  for (let round = 0; round < rounds; round++) {
    await tab.goto(device.address);
    await tab.evaluate(waitForStart, 1500);
    for (const [name, click] of clicksOf(round))
      samples.set(name, [...(samples.get(name) ?? []), await tab.evaluate(measureClick, click)]);
  }
  for (const [screen, taken] of samples) {
    const [ms = 0, staticMs = 0, requests] = (['interactive', 'static', 'requests'] as const).map((part) =>
      Math.round(median(taken.map((sample) => sample[part]))),
    );
    const ratio = Number((ms / staticMs).toFixed(1));
    process.stdout.write(`${JSON.stringify({ browser, screen, ms, staticMs, ratio, requests })}\n`);
  }
}

test('Chromium', async ({ browser }) => {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, locale: 'en-GB' });
  await measure('Chromium', page);
});

test('WebKitGTK', () => withWebKit((tab) => measure('WebKitGTK', tab)));

/**
 * Starts the desktop program on the site and returns the milliseconds until its first screen. bench.sh builds that program and the
 * `screen` tool beside `binary`.
 */
async function startWindow(): Promise<number> {
  const report = await runCommand(
    join(dirname(binary), 'screen'),
    '-program',
    desktop,
    '--',
    '--data',
    device.folder,
    '--ready',
    '{dir}/ready.json',
  );
  return Number(/after (\d+) ms/.exec(report)?.[1]);
}

test('Window', async () => {
  await device.kill();
  // Another build of the program rebuilds the search index, and a window that is closed at once would never finish that.
  const upgraded = await Device.desktop(desktop, 'speed-site', out).start();
  await upgraded.call('GET', '/search?q=printer&complete=true');
  await upgraded.stop();
  await startWindow(); // This start fills the system's caches.
  const times: number[] = [];
  for (let round = 0; round < rounds; round++) times.push(await startWindow());
  process.stdout.write(`${JSON.stringify({ browser: 'window', screen: 'start', ms: median(times) })}\n`);
});
