import type { Page } from '@playwright/test';
import { follow } from './tour';
import { expect } from './world';

/** Waits until a screen has its name and all that it asked for. */
export async function shown(page: Page): Promise<void> {
  await page.getByRole('heading', { level: 1 }).first().waitFor();
  await expect(page.locator('[aria-busy="true"]')).toHaveCount(0);
}

const linksIn = (page: Page, selector: string) =>
  page.locator(selector).evaluateAll((links) => links.map((link) => link.getAttribute('href') ?? ''));

const recordId = /[0-9a-f]{8}-[0-9a-f-]{27}/;

/** Goes to every place of the sidebar, to every screen that these lead to, and to one record of each sort. Nobody has to list a new screen here. */
export async function* walk(page: Page): AsyncGenerator<string> {
  await shown(page);
  const ahead = await linksIn(page, 'nav a[href^="/"]');
  const seen = new Set<string>();
  for (const path of ahead) {
    const sort = path.replace(/\?.*/, '').replace(recordId, 'ID');
    if (seen.has(sort)) continue;
    seen.add(sort);
    await follow(page, path);
    await page.evaluate(() => new Promise((painted) => requestAnimationFrame(() => setTimeout(painted))));
    await shown(page);
    await page.evaluate(() => document.querySelector<HTMLElement>(':focus')?.blur()); // a field may have opened its list
    const links = await linksIn(page, 'main a[href^="/"]');
    ahead.push(...links.filter((link) => !link.startsWith('/api/') && !link.startsWith('/manual/')));
    yield sort;
  }
}

/** Gives the names of the controls that stand beyond the window's edge with no way to scroll to them. */
export function outOfReach(page: Page): Promise<string[]> {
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
