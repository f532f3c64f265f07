import type { Page } from '@playwright/test';
import { accessibilityViolations } from '../support/accessibility';
import type { Device } from '../support/device';
import { unreachableControls, crawlScreens, layoutParts, settleScreen } from '../support/navigation';
import { operationScreens } from '../support/operations';
import { withTimeoutPerScreen } from '../support/timeouts';
import { navigateInApp } from '../support/tour';
import { expect, journey } from '../support/world';

/** A window of 1280 at 200 %, the smallest laptop, and the largest screen. */
const sizes = [
  { width: 640, height: 400 },
  { width: 2560, height: 1440 },
  { width: 1024, height: 768 },
];

async function* allScreens(page: Page, device: Device): AsyncGenerator<string> {
  yield* crawlScreens(page);
  for (const { name, show } of await operationScreens(device)) {
    await show(page, navigateInApp);
    await settleScreen(page);
    yield name;
  }
}

// German has the longer words.
journey(
  'every screen of the sample organisation fits every window size and has no WCAG violations',
  async ({ world }) => {
    const site = await world.site('A', { tickets: 200 });
    await site.page.close();
    const { page } = await world.open(site.device, { locale: 'de-DE' });
    const found: string[] = [];
    const walked: string[] = [];
    const checkedParts = new Set<string>();
    for await (const screen of withTimeoutPerScreen(allScreens(page, site.device))) {
      walked.push(screen);
      // A navigation with an ordered list is a breadcrumb trail, not a row of tabs.
      const unmarkedTabs = page.locator('main header + nav:visible:not(:has([aria-current], ol))');
      if ((await unmarkedTabs.count()) > 0) found.push(`${screen}: no tab is marked as current`);
      const newParts = (await layoutParts(page)).filter((part) => !checkedParts.has(part));
      for (const part of newParts) checkedParts.add(part);
      // Many screens are the same generic list or form. Their other words can only overflow the smaller windows.
      for (const size of sizes.filter(({ width }) => newParts.length > 0 || width <= 1024)) {
        await page.setViewportSize(size);
        found.push(...(await unreachableControls(page)).map((what) => `${screen} at ${String(size.width)}: ${what}`));
      }
      if (newParts.length === 0) continue;
      found.push(...(await accessibilityViolations(page, walked.length === 1)).map((line) => `${screen}: ${line}`));
    }
    expect(walked).toEqual(expect.arrayContaining(['/tickets/ID', '/changes/schedule', '/figures/portfolio']));
    expect(found).toEqual([]);
  },
);
