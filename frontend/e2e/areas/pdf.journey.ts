import { readFile } from 'node:fs/promises';
import type { Locator, Page } from '@playwright/test';
import { expect, journey } from '../support/world';

/** What a click saves. */
async function saved(page: Page, click: Locator): Promise<{ name: string; content: Buffer }> {
  const download = page.waitForEvent('download');
  await click.click();
  const file = await download;
  return { name: file.suggestedFilename(), content: await readFile(await file.path()) };
}

journey(
  'tickets, lists, articles and runbooks are exported to PDF as shown, in the user’s language',
  async ({ world }) => {
    const { device } = await world.site('A', { starter: true, sample: true });
    await device.incident({ title: '=HYPERLINK("x") in a title' });
    const { page } = await world.open(device, { locale: 'de-DE' });
    const isPaper = ({ name, content }: { name: string; content: Buffer }, called: RegExp) => {
      expect(name).toMatch(called);
      expect(content.subarray(0, 5).toString()).toBe('%PDF-');
      expect(content.length).toBeGreaterThan(10_000); // with its letters
    };
    const item = (name: string | RegExp) => page.getByRole('menuitem', { name, exact: true });

    await page.getByRole('link', { name: 'Tickets', exact: true }).click();
    const table = async (format: string | RegExp) => {
      await page.getByRole('button', { name: 'Exportieren' }).click();
      return saved(page, item(format));
    };
    const csv = (await table('CSV')).content.toString();
    const [heading = ''] = csv.split('\n');
    expect(heading).toContain('Nummer,Titel,Status,Priorität');
    expect(csv).toContain(`"'=HYPERLINK(""x"") in a title",Neu,`);
    expect((await table(/Excel|XLSX/)).name).toBe('Tickets.xlsx');
    isPaper(await table('PDF'), /\.pdf$/);

    await page.getByRole('link', { name: /HYPERLINK/ }).click();
    const paper = page.getByRole('button', { name: 'Weitere Aktionen' });
    await paper.click();
    isPaper(await saved(page, item('Als PDF speichern')), /^INC-LYO-\d+ =HYPERLINK/);

    await page.getByRole('link', { name: 'Wissensdatenbank', exact: true }).click();
    await page.locator('main [data-row-link]').first().click();
    await paper.click();
    isPaper(await saved(page, item('Als PDF speichern')), /\.pdf$/);

    await page.goto(`${new URL(page.url()).origin}/configuration?tab=runbooks`);
    isPaper(await saved(page, page.getByRole('button', { name: 'Als PDF speichern' })), /\.pdf$/);

    // The program's own window has no zoom of a browser. The page tells that window by these two objects.
    await page.addInitScript(() => {
      Object.assign(window, { runtime: { EventsOn: () => () => undefined }, go: { desktop: { Window: {} } } });
    });
    const press = async (keys: string) => {
      await page.reload();
      await page.getByRole('button', { name: 'Als PDF speichern' }).press(keys);
    };
    await press('Control+=');
    await expect(page.locator('html')).toHaveCSS('zoom', '1.1');
    await press('Control+=');
    await expect(page.locator('html')).toHaveCSS('zoom', '1.25');
  },
);
