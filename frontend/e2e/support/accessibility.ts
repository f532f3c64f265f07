import type { Page } from '@playwright/test';
import axe from 'axe-core';
import { expect } from './world';

const levels = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'];
/** It takes the value that stands in a button for the label that stands beside it. */
const mistaken = 'label-content-name-mismatch';
/** The screen, and whatever opens above it: what stands round each screen is looked at once. */
const changing = ['main', '[data-portal]'];

const settlingMs = 500;

/** What on a page, or on all of it but its frame, violates WCAG 2 at the levels A and AA, a line each; in the dark only colours differ. */
export async function violations(page: Page, whole: boolean): Promise<string[]> {
  if ((await look(page, whole)).length === 0) return [];
  // A busy browser may have painted some of the colours of before: what is wrong still is a moment later.
  await page.waitForTimeout(settlingMs);
  return look(page, whole);
}

async function look(page: Page, whole: boolean): Promise<string[]> {
  await show(page, 'light');
  // The page allows no scripts but its own, which holds for tags and not for what the browser is told to run.
  if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(axe.source);
  const parts = whole ? ['html'] : changing;
  const found = await run(page, parts, {
    runOnly: { type: 'tag', values: levels },
    rules: { [mistaken]: { enabled: false } },
  });
  await show(page, 'dark');
  return [
    ...found,
    ...(await run(page, parts, { runOnly: { type: 'rule', values: ['color-contrast'] } })).map(
      (line) => `in the dark: ${line}`,
    ),
  ];
}

async function show(page: Page, colorScheme: 'light' | 'dark'): Promise<void> {
  await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
  // The portal follows by its style sheet alone.
  if (!page.url().includes('/portal/'))
    await expect(page.locator('html')).toHaveAttribute('data-mantine-color-scheme', colorScheme);
  // Colours pass over to each other from one frame to the next, also where nothing moves.
  await page.evaluate(
    () =>
      new Promise((done) => {
        requestAnimationFrame(() => {
          requestAnimationFrame(done);
        });
      }),
  );
}

function run(page: Page, parts: string[], options: axe.RunOptions): Promise<string[]> {
  return page.evaluate(
    async ([include, wanted]) => {
      const { axe: engine } = globalThis as unknown as { axe: typeof axe };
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
    [parts, options] as const,
  );
}
