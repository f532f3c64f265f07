import { execFile } from 'node:child_process';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, type Page } from '@playwright/test';
import { readEnvironment } from './environment';

const folder = join(readEnvironment().out, 'screens');
const manual = fileURLToPath(new URL('../../../build/docs/pictures', import.meta.url));
const standard = { width: 1280, height: 800 };
/** Sections fetch their records after the page has loaded and do not mark themselves as busy. */
const sectionsMs = 700;
const wide = { width: 1920, height: 1080 };

/** A screenshot, with the steps that reach it from any screen. */
export interface Screenshot {
  name: string;
  show: (page: Page, go?: (page: Page, path: string) => Promise<void>) => Promise<void>;
  /** also taken at the wide viewport size */
  alsoWide?: boolean;
}

/** Takes screenshots in light and dark mode. The path `hide` is replaced by a neutral one wherever it appears. */
export class Gallery {
  constructor(
    private readonly page: Page,
    private readonly hide: string,
  ) {}

  async take(pictures: readonly Screenshot[]): Promise<void> {
    await mkdir(folder, { recursive: true });
    for (const colorScheme of ['light', 'dark'] as const) {
      await this.page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
      for (const picture of pictures) {
        for (const size of picture.alsoWide === true ? [standard, wide] : [standard]) {
          await this.page.setViewportSize(size);
          await this.keep(picture, join(folder, `${picture.name}-${colorScheme}${size === wide ? '-wide' : ''}.png`));
        }
      }
    }
  }

  /** Takes the screenshots for the manual in one language. */
  async illustrate(language: string, pictures: readonly Screenshot[]): Promise<void> {
    await this.page.emulateMedia({ colorScheme: 'light', reducedMotion: 'reduce' });
    for (const picture of pictures) await this.keep(picture, join(manual, `${picture.name}-${language}.png`));
  }

  private async keep(picture: Screenshot, path: string): Promise<void> {
    await picture.show(this.page);
    await this.settled();
    await this.page.screenshot({ path, animations: 'disabled' });
    await shrink(path);
  }

  private async settled(): Promise<void> {
    await this.page.waitForTimeout(sectionsMs);
    await expect(this.page.locator('[aria-busy="true"]')).toHaveCount(0);
    await this.page.evaluate(async (hide) => {
      await document.fonts.ready;
      const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
      for (let node = texts.nextNode(); node !== null; node = texts.nextNode()) {
        if (node.nodeValue?.includes(hide) === true) node.nodeValue = node.nodeValue.replaceAll(hide, '~/Holdfast');
      }
    }, this.hide);
  }
}

const colours = '128';

/** Reduces a PNG to a colour palette if ImageMagick is installed. */
async function shrink(path: string): Promise<void> {
  try {
    await promisify(execFile)('convert', [path, '+dither', '-colors', colours, '-strip', `PNG8:${path}`]);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  }
}
