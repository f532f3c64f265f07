import type { Page } from '@playwright/test';
import { navigateInApp } from './tour';
import { expect } from './world';

/** Waits until a screen has its heading and nothing on it is loading. */
export async function waitForScreen(page: Page): Promise<void> {
  await page.getByRole('heading', { level: 1 }).first().waitFor();
  await expect(page.locator('[aria-busy="true"]')).toHaveCount(0);
}

/** Waits like `waitForScreen`, and also until no loading skeleton stands in for content. */
export async function waitForContent(page: Page): Promise<void> {
  await waitForScreen(page);
  await expect(page.locator('[data-skeleton]')).toHaveCount(0);
}

/** Waits until the screen that was just opened is ready to be measured. */
export async function settleScreen(page: Page): Promise<void> {
  await page.evaluate(() => new Promise((painted) => requestAnimationFrame(() => setTimeout(painted))));
  await waitForContent(page);
  await page.evaluate(() => document.querySelector<HTMLElement>(':focus')?.blur()); // a field may have opened its list
}

const linksIn = (page: Page, selector: string) =>
  page.locator(selector).evaluateAll((links) => links.map((link) => link.getAttribute('href') ?? ''));

const recordId = /[0-9a-f]{8}-[0-9a-f-]{27}/;
const configurationEntry = /(?<=^\/configuration\/[^/]+\/).+/;

/**
 * Visits every sidebar entry, every screen that they link to, one record of each kind and one entry of each configuration topic. New
 * screens are found automatically.
 */
export async function* crawlScreens(page: Page): AsyncGenerator<string> {
  await waitForScreen(page);
  // The links of the sidebar's closed groups are rendered after the first screen.
  await page.locator('nav details:not([open]) a').first().waitFor({ state: 'attached' });
  const queue = await linksIn(page, 'nav a[href^="/"]');
  const seen = new Set<string>();
  for (const path of queue) {
    const route = path.replace(/\?.*/, '').replace(recordId, 'ID').replace(configurationEntry, 'ENTRY');
    if (seen.has(route)) continue;
    seen.add(route);
    await navigateInApp(page, path);
    await settleScreen(page);
    const links = await linksIn(page, 'main a[href^="/"]');
    queue.push(...links.filter((link) => !link.startsWith('/api/') && !link.startsWith('/manual/')));
    yield route;
  }
}

/** Returns the names of controls that extend past the window's right edge and cannot be scrolled to. */
export function unreachableControls(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const name = (control: Element) => (control.getAttribute('aria-label') ?? control.textContent).slice(0, 40);
    const scrolls = (part: Element | null): boolean =>
      part !== null && (/auto|scroll/.test(getComputedStyle(part).overflowX) || scrolls(part.parentElement));
    const lost = [...document.querySelectorAll('a, button, input, h1')].filter((control) => {
      const { right, width } = control.getBoundingClientRect();
      return width > 1 && right > innerWidth + 1 && !scrolls(control.parentElement);
    });
    const wider = document.documentElement.scrollWidth > innerWidth ? ['the page is wider than the window'] : [];
    return [...wider, ...lost.map(name)];
  });
}

/**
 * Describes each element of a screen by its own and its parent's tag, classes, role and attribute names, and by whether it has text. A
 * screen whose parts all occur on earlier screens differs from them only in its words.
 */
export function layoutParts(page: Page): Promise<string[]> {
  return page.locator('main').evaluate((main) => {
    const describe = (element: Element) =>
      [
        element.tagName,
        element.role,
        // React generates a class for each element that has responsive styles.
        [...element.classList].filter((name) => !name.startsWith('__m__')),
        element.getAttributeNames(),
        element.getAttribute('data-tone'),
        element.getAttribute('style')?.match(/--mantine-color[\w-]+/g),
        element.textContent === '',
      ].join(' ');
    const parts = [...main.querySelectorAll('*:not(svg, svg *)')];
    return [...new Set(parts.map((part) => `${describe(part.parentElement ?? main)} > ${describe(part)}`))];
  });
}
