import { accessibilityViolations } from '../support/accessibility';
import { unreachableControls, crawlScreens } from '../support/navigation';
import { withTimeoutPerScreen } from '../support/timeouts';
import { expect, journey } from '../support/world';

/** A window of 1280 at 200 %, the smallest laptop, and the largest screen. */
const sizes = [
  { width: 640, height: 400 },
  { width: 2560, height: 1440 },
  { width: 1024, height: 768 },
];

// German has the longer words.
journey(
  'every screen of the sample organisation fits every window size and has no WCAG violations',
  async ({ world }) => {
    const site = await world.site('A', { tickets: 200 });
    await site.page.close();
    const { page } = await world.open(site.device, { locale: 'de-DE' });
    const found: string[] = [];
    const walked: string[] = [];
    for await (const screen of withTimeoutPerScreen(crawlScreens(page))) {
      walked.push(screen);
      // A navigation with an ordered list is a breadcrumb trail, not a row of tabs.
      const unmarkedTabs = page.locator('main header + nav:visible:not(:has([aria-current], ol))');
      if ((await unmarkedTabs.count()) > 0) found.push(`${screen}: no tab is marked as current`);
      for (const size of sizes) {
        await page.setViewportSize(size);
        found.push(...(await unreachableControls(page)).map((what) => `${screen} at ${String(size.width)}: ${what}`));
      }
      found.push(...(await accessibilityViolations(page, walked.length === 1)).map((line) => `${screen}: ${line}`));
    }
    expect(walked).toEqual(expect.arrayContaining(['/tickets/ID', '/changes/schedule', '/figures/portfolio']));
    expect(found).toEqual([]);
  },
);
