import type { Locator, Page } from '@playwright/test';

/** The import and export screen. */
export class Exchange {
  readonly plan: Locator;
  readonly result: Locator;
  readonly runButton: Locator;

  constructor(private readonly page: Page) {
    this.plan = page.getByRole('region', { name: /^Import preview/ });
    this.result = page.getByRole('region', { name: 'Import result' });
    this.runButton = page.getByRole('button', { name: /^(Import now|Confirm and import)$/ });
  }

  /** Chooses a file and waits for its preview or its mapping. */
  async check(file: string): Promise<void> {
    const chooser = this.page.waitForEvent('filechooser');
    await this.page.getByRole('button', { name: 'Choose a file…' }).click();
    await (await chooser).setFiles(file);
    await this.page.getByRole('button', { name: 'Check the file' }).click();
    await this.runButton.waitFor({ timeout: 60_000 });
  }

  /** Picks an option of one of the mapping's selects. */
  async choose(name: string | RegExp, option: string | RegExp): Promise<void> {
    await this.page.getByRole('combobox', { name }).click();
    await this.page.getByRole('option', { name: option }).click();
  }

  async run(): Promise<void> {
    await this.runButton.click();
  }

  /** The value cells of a row in the preview or the result. */
  figure(where: Locator, name: string): Locator {
    return where
      .getByRole('row')
      .filter({ has: this.page.getByRole('rowheader', { name, exact: true }) })
      .getByRole('cell');
  }
}
