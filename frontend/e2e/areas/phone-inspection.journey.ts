import { Phone, siteWithPhones } from '../support/phone';
import { expect, journey } from '../support/world';

const picture = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
  'base64',
);

journey('three assets are inspected in flight mode, and the failed reading opens an incident', async ({ world }) => {
  const { device, page: desktop, gateway } = await siteWithPhones(world);
  const create = async (kind: string, fields: object) =>
    (await device.call<{ id: string }>('POST', `/records/${kind}`, { fields })).id;
  const count = async (query: string) => (await device.call<{ total: number }>('GET', `/records?${query}`)).total;
  const tags = ['UPS-1', 'UPS-2', 'UPS-3'];
  for (const tag of tags) await create('asset', { name: tag, class: 'ups', asset_tag: tag, location: 'Basement' });
  const plan = await create('maintenance_plan', { title: 'Battery test', class: 'ups', repeat_interval: 1 });
  for (const item of [
    { title: 'Voltage', item_type: 'reading', lower_limit: '11.5', upper_limit: '13', reading_unit: 'V' },
    { title: 'Housing' },
    { title: 'Display', item_type: 'photo' },
  ])
    await create('inspection_item', { ...item, maintenance_plan: plan });
  await desktop.goto(new URL(`/maintenance-plans/${plan}`, desktop.url()).href);
  await desktop.getByRole('button', { name: 'Activate plan' }).click();
  await expect(desktop.getByRole('link', { name: '3 open inspections' })).toBeVisible();

  const phone = await Phone.start(world, gateway);
  await phone.pair(device);
  await phone.goOffline();
  await phone.restart();
  const choosePhoto = (buffer: Buffer) =>
    phone.page.locator('[type=file]').setInputFiles({ name: 'a.png', mimeType: 'image/png', buffer });
  for (const tag of tags) {
    await phone.page.getByRole('link', { name: tag }).tap();
    await phone.page.getByLabel('Voltage').fill(tag === 'UPS-2' ? '10.900' : '12,4 V');
    if (tag === 'UPS-2') await phone.page.getByRole('button', { name: '10.9 V' }).tap();
    await expect(phone.page.getByText(tag === 'UPS-2' ? 'Read as 10.9 V' : 'Read as 12.4 V')).toBeVisible();
    await phone.page.getByRole('button', { name: 'Pass' }).tap();
    const photos = phone.page.getByRole('img', { name: 'Display' });
    if (tag === 'UPS-1') {
      await choosePhoto(Buffer.from('no photo'));
      await expect(phone.page.getByText('This file is not a photo.')).toBeVisible();
      await choosePhoto(picture);
      await phone.page.getByRole('button', { name: 'Remove photo' }).tap();
      await expect(photos).toHaveCount(0);
    }
    await choosePhoto(picture);
    await expect(photos).toBeVisible();
    if (tag === 'UPS-2') await phone.expectAccessible();
    await phone.page.getByRole('button', { name: 'Finish inspection' }).tap();
    await expect(phone.page.getByRole('heading', { name: 'Inspections' })).toBeVisible();
  }
  await expect(phone.page.getByText('No open inspections.')).toBeVisible();
  await phone.goOnline();
  await phone.waitUntilSynced();
  await expect.poll(() => count('kind=incident&view=all')).toBe(1);
  expect(await count('kind=inspection&view=all&filter=status:passed')).toBe(2);
});
