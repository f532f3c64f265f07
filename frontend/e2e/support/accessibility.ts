import type { Page } from '@playwright/test';
import axe from 'axe-core';
import { expect } from './world';

const levels = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'];
/**
 * Options and cards are named by their title, and the rule would take the details below it for a part of the label. In a chart's row, it
 * reads the label and the value as one word.
 */
const labelledControls = ':not([role="option"], li > a[data-row-link], a[data-x])';
const labelRule = 'label-content-name-mismatch';
/** The screen and its overlays. The frame around them only needs checking once. */
const contentSelectors = ['main', '[data-portal]'];

const settlingMs = 500;

/** Returns one line for each WCAG 2 A or AA violation, on the whole page or without its frame. Dark mode is only checked for contrast. */
export async function accessibilityViolations(page: Page, whole: boolean): Promise<string[]> {
  if ((await scan(page, whole)).length === 0) return [];
  // A busy browser may still have been painting the previous colours, so check again. Real violations persist.
  await page.waitForTimeout(settlingMs);
  return scan(page, whole);
}

type ColorScheme = 'light' | 'dark';

const checks: Record<ColorScheme, axe.RunOptions> = {
  light: { runOnly: { type: 'tag', values: levels }, rules: { [labelRule]: { enabled: true } } },
  dark: { runOnly: { type: 'rule', values: ['color-contrast'] } },
};

/** Checks both colour schemes, beginning with the current one, because each switch renders the whole page again. */
async function scan(page: Page, whole: boolean): Promise<string[]> {
  // The content security policy blocks script tags but not page.evaluate.
  if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(axe.source);
  const isDark = await page.evaluate(() => matchMedia('(prefers-color-scheme: dark)').matches);
  const schemes: ColorScheme[] = isDark ? ['dark', 'light'] : ['light', 'dark'];
  const found: string[] = [];
  for (const scheme of schemes) {
    await setColorScheme(page, scheme);
    const lines = await runAxe(page, whole ? ['html'] : contentSelectors, checks[scheme]);
    found.push(...lines.map((line) => `${scheme}: ${line}`));
  }
  return found;
}

async function setColorScheme(page: Page, colorScheme: ColorScheme): Promise<void> {
  await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
  // The portal and the gateway's sign-in pages switch their colour scheme by CSS alone.
  if (!/\/(portal|sign-in)\//.test(page.url()))
    await expect(page.locator('html')).toHaveAttribute('data-mantine-color-scheme', colorScheme);
  // Colours change over one frame even with reduced motion.
  await page.evaluate(
    () =>
      new Promise((done) => {
        requestAnimationFrame(() => {
          requestAnimationFrame(done);
        });
      }),
  );
}

function runAxe(page: Page, parts: string[], options: axe.RunOptions): Promise<string[]> {
  return page.evaluate(
    async ([include, wanted, narrowedRule]) => {
      const { axe: engine } = globalThis as unknown as { axe: typeof axe };
      engine.configure({ rules: [narrowedRule] });
      const { violations: all } = await engine.run(
        { include: include.map((part) => [part]) },
        { ...wanted, resultTypes: ['violations'], preload: false },
      );
      return all.flatMap((rule) =>
        rule.nodes.map(
          (node) =>
            `${rule.id}: ${node.target.join(' ')} ${node.html.slice(0, 160)} (${(node.failureSummary ?? '').replaceAll('\n', ' ')})`,
        ),
      );
    },
    [parts, options, { id: labelRule, selector: labelledControls }] as const,
  );
}
