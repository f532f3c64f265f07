import { defineConfig } from '@playwright/test';
import journeys from '../playwright.config';

/** Runs the interface's benchmark. Chromium keeps the optimising compiler that the journeys turn off. */
export default defineConfig({
  ...journeys,
  projects: [{}],
  testDir: '.',
  testMatch: ['benchmark.ts', 'phoneStart.ts'],
  workers: 1,
  timeout: 900_000,
  reporter: 'list',
  use: {
    launchOptions: {
      ...journeys.use?.launchOptions,
      args: journeys.use?.launchOptions?.args?.filter((flag) => !flag.startsWith('--js-flags')) ?? [],
    },
  },
});
