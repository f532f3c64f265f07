import type { Page } from '@playwright/test';
import { mockCameraWithQrCode } from '../support/camera';
import { expect, journey } from '../support/world';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const part = (page: Page, name: string) => page.getByRole('region', { name });

/** What a hand scanner does. */
async function scan(page: Page, code: string): Promise<void> {
  await page.getByLabel('Scan or type a label').pressSequentially(code);
  await page.keyboard.press('Enter');
}

async function takeStock(page: Page): Promise<void> {
  await page.goto(`${new URL(page.url()).origin}/stocktakes/new`);
  await page.getByRole('combobox', { name: 'Location' }).fill('Building 1');
  await page.keyboard.press('Escape');
  await button(page, 'Start scanning').click();
  await expect(page.getByRole('heading', { name: 'Building 1' })).toBeVisible();
}

journey(
  'two offline laptops take stock of a building; an asset is checked out with a signature, and its user leaves',
  async ({ world }) => {
    const { a, b } = await world.office();
    const make = (kind: string, fields: Record<string, unknown>) =>
      a.device.call<{ id: string }>('POST', `/records/${kind}`, { fields });
    const asset = (name: string, tag: string, location: string) =>
      make('asset', { name, class: 'laptop', asset_tag: tag, location });
    await asset('nb-1', 'A-1', 'Building 1, room 1');
    await asset('nb-2', 'A-2', 'Building 1, room 2');
    await asset('nb-3', 'A-3', 'Building 1, room 3');
    const last = await asset('nb-4', 'A-4', 'Store');
    const toner = await make('supply', { title: 'Toner 26X', location: 'Store', quantity: 5, minimum: 2 });
    for (const { device } of [a, b]) await device.waitForRecord(toner.id);
    expect((await b.device.call<{ id: string }>('GET', `/records/${last.id}`)).id).toBe(last.id);

    for (const { device } of [a, b]) await device.call('POST', '/sync/pause');
    await Promise.all([takeStock(a.page), takeStock(b.page)]);
    for (const code of ['A-1', 'A-4']) await scan(a.page, code);
    await expect(part(a.page, 'Wrong location').getByRole('listitem')).toContainText('nb-4');
    await part(a.page, 'Wrong location').getByText('F2').waitFor(); // the line is chosen once the scan has returned
    await a.page.keyboard.press('F2');
    await expect(part(a.page, 'Wrong location')).toHaveCount(0);
    await mockCameraWithQrCode(b.page, 'A-2');
    await button(b.page, 'Scan with the camera').click();
    await expect(b.page.getByText('1 of 3 scanned')).toBeVisible();
    await button(b.page, 'Stop camera').click();
    for (const code of ['a-1', 'X-9']) await scan(b.page, code);
    await expect(part(b.page, 'Unknown codes')).toContainText('X-9');
    // Both take toner meanwhile.
    for (const { device } of [a, b]) await device.call('POST', `/supplies/${toner.id}/book`, { amount: -2 });
    for (const { device } of [a, b]) await device.call('POST', '/sync/resume');

    for (const { page } of [a, b]) {
      await expect(page.getByText('3 of 4 scanned')).toBeVisible({ timeout: 20_000 });
      await expect(part(page, 'Missing').getByRole('listitem')).toHaveCount(1);
      await expect(part(page, 'Missing')).toContainText('nb-3');
      await expect(part(page, 'Unknown codes').getByRole('listitem')).toHaveCount(1);
    }

    const { page } = a;
    await part(page, 'Unknown codes').getByRole('button', { name: /^Add/ }).click();
    await page.getByRole('dialog').getByLabel('Name').fill('nb-9');
    await page.getByRole('combobox', { name: 'Class' }).fill('lapt');
    await page.keyboard.press('Enter');
    await button(page, 'Add').click();
    await expect(part(page, 'Unknown codes')).toHaveCount(0);
    await a.frame.goTo('Stock');
    await expect(part(page, 'Consumables').getByRole('listitem')).toContainText(/Low stock\s*1 left/);
    await expect(part(page, 'Stocktakes').getByRole('listitem')).toHaveCount(1);
    await page.getByRole('link', { name: 'Toner 26X' }).click();
    await part(page, 'In stock')
      .getByRole('button', { name: /^Issue/ })
      .click();
    await page.getByRole('dialog').getByLabel('Quantity').fill('5');
    await expect(page.getByRole('dialog')).toContainText('Only 1 in stock');

    await page.goto(`${new URL(page.url()).origin}/assets/${last.id}`);
    await button(page, 'Check out…').click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('To', { exact: false }).first().fill('Blaise');
    await page.getByRole('option', { name: 'Blaise Pascal' }).click();
    await dialog.getByLabel('Return date').fill(new Date().toISOString().slice(0, 10));
    const pad = await dialog.getByRole('img', { name: /^Sign here/ }).boundingBox();
    if (pad === null) throw new Error('nowhere to sign');
    await page.mouse.move(pad.x + 20, pad.y + 60);
    await page.mouse.down();
    await page.mouse.move(pad.x + 160, pad.y + 100, { steps: 8 });
    await page.mouse.up();
    await button(page, 'Check out').click();
    await expect(part(page, 'Check-out history')).toContainText('Checked out: Blaise Pascal');
    await page.getByRole('link', { name: /^My work/ }).click();
    await expect(part(page, 'Loans due for return')).toContainText('nb-4');

    await a.frame.goTo('People');
    await page.getByRole('main').getByRole('link', { name: 'Blaise Pascal' }).first().click();
    await page.getByRole('checkbox', { name: 'nb-4' }).check();
    await button(page, 'Check in selected…').click();
    await button(page, 'Check in').click();
    await expect(part(page, 'Devices')).toContainText('No devices assigned');
  },
);
