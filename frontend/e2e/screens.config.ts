import { defineConfig } from '@playwright/test';
import journeys from './playwright.config';

/** Takes the screenshots for the manual and for review, with the same browser as the journeys. */
export default defineConfig({
  ...journeys,
  projects: [{}],
  testDir: '.',
  testMatch: 'screens.ts',
  workers: 1,
  timeout: 600_000,
});
