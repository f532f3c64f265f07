import { join } from 'node:path';
import type { Locator, Page } from '@playwright/test';

/** The offline bundle section of the Sync screen. */
export class OfflineBundles {
  constructor(private readonly page: Page) {}

  async open(): Promise<void> {
    await this.page.goto(new URL('/sync', this.page.url()).href);
    await this.part.waitFor();
  }

  get part(): Locator {
    return this.page.getByRole('region', { name: 'Offline bundles' });
  }

  /** Writes a full bundle for any device. Returns the downloaded file and, as `told`, the dialog's text. */
  async write(folder: string): Promise<{ file: string; told: string }> {
    await this.page.getByRole('button', { name: 'Export bundle…' }).click();
    const dialog = this.page.getByRole('dialog', { name: 'Export offline bundle' });
    await dialog.getByRole('button', { name: 'Create bundle', exact: true }).click();
    const save = dialog.getByRole('button', { name: 'Save file…' });
    await save.waitFor();
    const told = await dialog.innerText();
    const download = this.page.waitForEvent('download');
    await save.click();
    const file = join(folder, `stick-${String(Date.now())}.bundle`);
    await (await download).saveAs(file);
    return { file, told };
  }

  /** Reads bundle files and returns the dialog with the result, which stays open. */
  async read(...files: string[]): Promise<Locator> {
    await this.page.getByRole('button', { name: 'Import bundle…' }).click();
    const dialog = this.page.getByRole('dialog', { name: 'Import offline bundle' });
    const chooser = this.page.waitForEvent('filechooser');
    await dialog.getByRole('button', { name: 'Choose a file…' }).click();
    await (await chooser).setFiles(files);
    await dialog.getByRole('button', { name: /^Import (another bundle|missing parts)$/ }).waitFor();
    return dialog;
  }

  async close(dialog: Locator): Promise<void> {
    await dialog.getByRole('button', { name: 'Close', exact: true }).last().click();
    await dialog.waitFor({ state: 'hidden' });
  }
}
