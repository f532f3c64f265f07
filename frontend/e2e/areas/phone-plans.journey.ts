import { randomUUID } from 'node:crypto';
import type { Locator, Page } from '@playwright/test';
import { mockCameraWithLabel } from '../support/camera';
import type { Device } from '../support/device';
import { Phone, siteWithPhones } from '../support/phone';
import { expect, journey } from '../support/world';

const button = (within: Page | Locator, name: string) => within.getByRole('button', { name, exact: true });
const region = (page: Page, name: string) => page.getByRole('region', { name });

const create = async (device: Device, kind: string, fields: object) =>
  (await device.call<{ id: string }>('POST', `/records/${kind}`, { fields })).id;

async function createPlan(device: Device) {
  const plan = await create(device, 'plan', { title: 'Power cut', description: 'Do not enter if there is smoke.' });
  const role = await create(device, 'plan_role', {
    title: 'Power company',
    hotline: '+49 (0)30 5550-900, contract 4711',
  });
  const step = (title: string, fields: object) =>
    create(device, 'plan_step', { title, of_plan: plan, step_minutes: 10, ...fields });
  const report = await step('Report the outage', { description: 'Ask how long it will last.', step_contacts: [role] });
  const check = await step('Check the disks', { step_after: [report], step_answers: ['Intact', 'Damaged'] });
  return { plan, lastStep: await step('Notify staff', { step_after: [check] }) };
}

async function publishArticle(device: Device, picture: Buffer): Promise<string> {
  const id = await create(device, 'article', { title: 'Reset the UPS' });
  const path = `/records/${id}/attachments/${randomUUID()}`;
  const upload = { name: 'panel.png', size: picture.length, media: 'image/png' };
  await device.call('PUT', `${path}/upload`, upload);
  await device.call('PUT', `${path}/bytes`, { offset: 0, data: picture.toString('base64') });
  await device.call('POST', `${path}/attach`, upload);
  const body = `Hold the bypass switch.\n\n![Front panel](/api/v1${path}/content)`;
  await device.call('POST', `/records/${id}/changes`, {
    changes: [{ op: 'transition', to: 'published', with: { body } }],
  });
  return id;
}

journey('an offline phone carries out a plan, takes stock and shows an article', async ({ world }) => {
  const { device, page: desktop, gateway } = await siteWithPhones(world);
  const { origin } = new URL(desktop.url());
  const { plan, lastStep } = await createPlan(device);
  const asset = (name: string, tag: string, location: string) =>
    create(device, 'asset', { name, class: 'laptop', asset_tag: tag, location });
  const labelled = await asset('nb-1', 'A-1', 'Hall, desk 1');
  await asset('nb-2', 'A-2', 'Hall, desk 2');
  const misplaced = await asset('nb-3', 'A-3', 'Store');
  const article = await publishArticle(
    device,
    await desktop.screenshot({ clip: { x: 0, y: 0, width: 500, height: 200 } }),
  );

  const phone = await Phone.start(world, gateway);
  await phone.pair(device);
  await phone.open('/articles/choose');
  await phone.page.getByLabel('Search titles').fill('ups');
  await phone.page.getByText('Reset the UPS').tap();
  await expect(phone.page.getByRole('checkbox', { name: 'Reset the UPS' })).toBeChecked();
  await phone.waitUntilSynced();
  await phone.expectAccessible();
  await phone.goOffline();
  await phone.restart('/articles');
  const { page } = phone;
  page.on('dialog', (dialog) => void dialog.accept());

  await page.getByLabel('Search').fill('bypass');
  await page.getByRole('link', { name: 'Reset the UPS' }).tap();
  await expect(page.getByRole('img', { name: 'Front panel' })).toHaveJSProperty('naturalWidth', 500);
  await button(page, 'Remove from phone').tap();
  await expect(page.getByText('Hold the bypass switch.')).toBeHidden();

  await page.getByRole('link', { name: 'Plans', exact: true }).tap();
  await page.getByRole('link', { name: 'Power cut' }).tap();
  await button(page, 'Activate plan').tap();
  const current = region(page, 'Your current step');
  await expect(current.getByRole('link', { name: 'Call Power company' })).toHaveAttribute('href', 'tel:+49305550900');
  await phone.expectAccessible();
  await current.getByLabel('Progress or blockers').fill('Back at noon');
  await button(current, 'Done').tap();
  await expect(current).toContainText('Check the disks');
  const event = await device.call<{ id: string }>('POST', `/plans/${plan}/start`, { occasion: 'real' });
  await device.call('POST', `/continuity/events/${event.id}/ticks`, { step: lastStep, what: 'done' });
  await region(page, 'Steps').getByText('Check the disks').tap();
  for (const name of ['Skip step', 'Reopen step', 'Intact']) await button(region(page, 'Steps'), name).tap();
  await page.getByRole('link', { name: 'My work' }).tap();
  await expect(region(page, 'Active events')).toContainText(/Not synced yet.*Your step: Notify staff/);

  await page.getByRole('link', { name: 'Scan', exact: true }).tap();
  const label = await desktop.request.get(`${origin}/api/v1/assets/labels?record=${labelled}`);
  await mockCameraWithLabel(page, await label.body());
  await button(page, 'Scan with the camera').tap();
  await expect(page.getByRole('heading', { name: 'nb-1' })).toBeVisible();
  await page.getByRole('link', { name: 'Back' }).tap();
  await page.getByRole('link', { name: 'Start stocktake' }).tap();
  await button(page, 'Hall 2 devices').tap();
  await button(page, 'Start scanning').tap();
  await button(page, 'Scan with the camera').tap();
  await expect(page.getByText('1 of 2 scanned')).toBeVisible();
  await button(page, 'Stop camera').tap();
  const scan = async (code: string) => {
    await page.getByLabel('Scan or type a label').fill(code);
    await page.keyboard.press('Enter');
  };
  for (const code of ['a-3', 'X-9']) await scan(code);
  await expect(region(page, 'Unknown codes')).toContainText('X-9');
  await phone.expectAccessible();
  const misplacedRow = page.getByRole('listitem').filter({ hasText: 'nb-3' });
  const move = async () => {
    await button(region(page, 'Wrong location'), 'Update location').tap();
    await expect(page.getByText('2 of 3 scanned')).toBeVisible();
    await expect(page.getByText('Wrong location', { exact: true })).toHaveCount(0);
  };
  const undoMoveAndScanAgain = async () => {
    await page.reload();
    await button(misplacedRow, 'Undo').tap();
    await expect(page.getByText('1 of 2 scanned')).toBeVisible();
    await expect(misplacedRow).toBeHidden();
    await scan('a-3');
    await expect(region(page, 'Wrong location')).toContainText('A-3 · Store');
  };
  await move();
  await undoMoveAndScanAgain();
  await move();
  const undo = button(page.getByRole('listitem').filter({ hasText: 'nb-2' }), 'Undo');
  await button(page, 'Mark as found').tap();
  await undo.tap();
  await button(page, 'Mark as found').tap();
  await expect(page.getByText('3 of 3 scanned')).toBeVisible();

  await phone.goOnline();
  await phone.waitUntilSynced();
  await phone.goOffline();
  await undo.tap();
  await expect(region(page, 'Missing')).toContainText('nb-2');
  await phone.goOnline();
  await phone.waitUntilSynced();
  expect(await phone.stored('actions')).toEqual([]);
  await desktop.goto(`${origin}/stocktakes/${page.url().replace(/.*\//, '')}`);
  for (const screen of [page, desktop]) {
    await expect(screen.getByText('2 of 3 scanned')).toBeVisible();
    await expect(region(screen, 'Missing')).toContainText('nb-2');
    await expect(region(screen, 'Unknown codes')).toContainText('X-9');
  }

  await phone.goOffline();
  await undoMoveAndScanAgain();
  await phone.goOnline();
  await phone.waitUntilSynced();
  await expect(region(page, 'Wrong location')).toContainText('A-3 · Store');
  await expect(misplacedRow).not.toContainText('Sync conflict');

  await phone.goOffline();
  await device.call('POST', `/records/${misplaced}/changes`, {
    changes: [{ op: 'set', field: 'location', value: 'Attic' }],
  });
  await move();
  await phone.goOnline();
  await phone.waitUntilSynced();
  await phone.expectAccessible();
  await misplacedRow.getByRole('link', { name: 'Sync conflict' }).tap();
  await expect(page.getByRole('status').filter({ hasText: 'Sync conflict in “Location”' })).toContainText(
    /Hall.*Attic/,
  );
  await page.goBack();
  const [question] = await Promise.all([page.waitForEvent('dialog'), button(page, 'Complete stocktake').tap()]);
  expect(question.message()).toContain('1 asset is still missing.');
  await expect(page.getByText('No stocktakes in progress')).toBeVisible();

  await desktop.goto(`${origin}/continuity/events/${event.id}`);
  await phone.open(`/plans/events/${event.id}`);
  for (const screen of [page, desktop])
    await expect(region(screen, 'Timeline').getByRole('listitem')).toHaveText([
      /completed Check the disks → Intact/,
      /reopened Check the disks/,
      /skipped Check the disks/,
      /completed Notify staff/,
      /started the plan/,
      /completed Report the outage\s*Back at noon/,
      /started the plan/,
    ]);

  const cached = await page.evaluate(async () => {
    const requests = await Promise.all((await caches.keys()).map(async (name) => (await caches.open(name)).keys()));
    return requests.flat().map(({ url }) => url);
  });
  expect(cached.filter((url) => url.includes(article))).toEqual([]);
  expect(JSON.stringify(await phone.stored('datasets'))).not.toContain('bypass switch');
});
