import type { Page } from '@playwright/test';
import { crawlScreens, waitForScreen } from '../support/navigation';
import { findProblem, readTexts, type ScreenText, SiteData } from '../support/pseudoLocale';
import { withTimeoutPerScreen } from '../support/timeouts';
import { navigateInApp } from '../support/tour';
import { expect, journey } from '../support/world';

/** Opens the palette, and then every form that its "New …" commands lead to. Yields a name for each. */
async function* openNewForms(page: Page): AsyncGenerator<string> {
  const results = page.locator('#palette-results');
  const input = page.locator('[aria-controls="palette-results"]');
  const commands = results.getByRole('option').filter({ hasText: /^⟦Néw / });

  // The screen behind the palette is read too, and an editor may show stored labels.
  await navigateInApp(page, '/my-work');
  await waitForScreen(page);
  await page.keyboard.press('Control+k');
  await expect(input).toBeFocused();
  yield 'the palette';
  await page.keyboard.press('Escape');
  await results.waitFor({ state: 'hidden' });

  for (let index = 0, count = 1; index < count; index++) {
    // A form that has just opened swallows keys until its first field has the focus.
    await expect(async () => {
      if (!(await input.isVisible())) await page.keyboard.press('Control+k');
      await expect(input).toBeVisible({ timeout: 1000 });
    }).toPass({ timeout: 20_000 });
    await input.fill('⟦Néw');
    await commands.first().waitFor();
    count = await commands.count();
    // Search results may arrive at any moment and move the command away from under the mouse.
    await commands.nth(index).dispatchEvent('click');
    await results.waitFor({ state: 'hidden' });
    await page.evaluate(() => new Promise((painted) => requestAnimationFrame(() => setTimeout(painted))));
    await waitForScreen(page);
    const { pathname, search } = new URL(page.url());
    yield pathname + search;
  }
}

/** Reports whether a route edits the configuration, and so shows its labels as they are stored. */
const isEditor = (route: string) => route.startsWith('/configuration/');

/** Adds one example of each problem to the page, and returns the texts that the page then has. */
async function readWithPlantedProblems(page: Page): Promise<ScreenText[]> {
  await page.evaluate(() => {
    const buttons = ['Frobnicate widget', '⟦Státús: awaiting_approval⟧', '18h39m14.925s', '⟦Tóó lóng tó fít⟧', '⟦Ók⟧'];
    for (const text of buttons) {
      const button = document.createElement('button');
      button.textContent = text;
      Object.assign(button.style, { width: '70px', padding: '0', overflow: 'hidden', whiteSpace: 'nowrap' });
      document.body.append(button);
    }
    const input = document.createElement('input');
    input.placeholder = '⟦Fínd⟧ gizmos';
    document.body.append(input);
  });
  return readTexts(page);
}

journey('no screen shows hard-coded or truncated text, raw keys or Go durations', async ({ world }) => {
  const site = await world.site('A', { tickets: 200 });
  await site.page.close();
  const { page } = await world.open(site.device, { locale: 'en-XA' });
  const siteData = new SiteData();
  await siteData.readConfiguration(site.device);
  siteData.watch(page);
  // The responses to the first load arrived before the page was watched.
  await page.reload();

  const routes: string[] = [];
  // Each distinct text is checked once, and reported with the first route that showed it.
  const seen = new Map<string, ScreenText & { route: string }>();
  for (const screens of [crawlScreens(page), openNewForms(page)]) {
    for await (const route of withTimeoutPerScreen(screens)) {
      routes.push(route);
      if (route.startsWith('/manual')) continue;
      for (const shown of await readTexts(page)) {
        const key = JSON.stringify([shown, isEditor(route)]);
        if (!seen.has(key)) seen.set(key, { ...shown, route });
      }
    }
  }

  const data = await siteData.list();
  const editorData = await siteData.list(true);
  const findings = [...seen.values()].flatMap((shown) => {
    const problem = findProblem(shown, isEditor(shown.route) ? editorData : data);
    return problem === undefined ? [] : [`${shown.route}: ${problem}: ${shown.text.slice(0, 160)}`];
  });
  expect.soft(findings).toEqual([]);

  expect(routes).toEqual(expect.arrayContaining(['/tickets/ID', '/changes/schedule', '/tickets/new', '/changes/new']));
  expect([...seen.values()].filter(({ text }) => text.includes('⟦')).length).toBeGreaterThan(500);
  const planted = (await readWithPlantedProblems(page)).slice(-6);
  expect(planted.map((shown) => findProblem(shown, data))).toEqual([
    'not translated',
    'raw key',
    'Go duration',
    'truncated',
    undefined,
    'not translated',
  ]);
});
