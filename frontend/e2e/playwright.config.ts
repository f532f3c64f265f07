import { join } from 'node:path';
import { defineConfig } from '@playwright/test';
import { readEnvironment } from './support/environment';

const { chromium, out } = readEnvironment();

/** These journeys visit every screen. They start first, so that the run does not end with one of them on an idle machine. */
const crawls = /(layout|pseudo-locale)\.journey\.ts$/;

/** Journeys often wait, so three run at a time on two cores. None is retried: a journey that fails now and then is a fault. */
export default defineConfig({
  testDir: './journeys',
  testMatch: '*.journey.ts',
  outputDir: join(out, 'failures'),
  projects: [
    { name: 'crawls', testMatch: crawls },
    { name: 'tasks', testIgnore: crawls },
    { name: 'areas', testDir: './areas' },
  ],
  workers: 3,
  fullyParallel: true,
  retries: 0,
  forbidOnly: true,
  timeout: 120_000,
  // By default toPass backs off to one attempt a second, long after most conditions hold.
  expect: { timeout: 20_000, toPass: { intervals: [50, 100, 200] } },
  reporter: [['./support/reporter.ts']],
  use: {
    actionTimeout: 15_000,
    navigationTimeout: 15_000,
    screenshot: 'only-on-failure',
    // A trace takes much of a journey's time, also of one that passes: ask for it with --trace on.
    trace: 'off',
    launchOptions: {
      executablePath: chromium,
      args: [
        '--headless',
        '--no-sandbox',
        '--disable-gpu',
        '--disable-quic',
        '--no-first-run',
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-sync',
        // A page lives for seconds on a busy machine, so the optimising compiler and parallel garbage collection cost more than they save.
        '--js-flags=--no-turbofan --single-threaded-gc --min-semi-space-size=32',
      ],
    },
  },
});
