import type { RecordView } from '../../src/bridge/api.gen';
import { Phone, siteWithPhones } from '../support/phone';
import { chooseOption } from '../support/select';
import { expect, journey } from '../support/world';

journey('a branch is set up, planned as one trip, and worked on from an offline phone', async ({ world }) => {
  const { device, page, gateway } = await siteWithPhones(world);
  const create = (kind: string, fields: object, site?: string) =>
    device.call<RecordView>('POST', `/records/${kind}`, { fields, site });
  const berlin = await create('site', { title: 'Berlin', code: 'BER', access_notes: 'Ring twice' });
  await device.waitForRecord(berlin.id);
  const caller = (await create('person', { title: 'Eva Keller', site: 'BER' })).id;
  const laptop = await create('asset', { name: 'Spare laptop', class: 'laptop' }, 'BER');
  const [jam] = [
    await device.incident({ title: 'Paper jam', caller }),
    await device.incident({ title: 'Slow VPN', caller }),
  ];
  await device.incident({ title: 'At the head office' });

  await page.getByRole('link', { name: 'Sites', exact: true }).click();
  await page.getByRole('link', { name: 'Berlin BER' }).click();
  await chooseOption(page.getByRole('combobox', { name: 'Country' }), 'Germany');
  await expect(page.getByRole('table', { name: 'Next closed days' })).toBeVisible();
  await chooseOption(page.getByRole('combobox', { name: 'Site switcher' }), 'Berlin');
  await page.getByRole('link', { name: /^Unassigned/ }).click();
  await expect(page.getByText('Paper jam')).toBeVisible();
  await expect(page.getByText('At the head office')).toBeHidden();

  await page.goto(new URL('/dispatch?span=week', page.url()).href);
  await page.getByRole('button', { name: 'Plan a trip to Berlin' }).click();
  await chooseOption(page.getByRole('dialog').getByRole('combobox', { name: 'Technician' }), 0);
  await page.getByRole('button', { name: 'Plan trip' }).click();
  await expect(page.getByText('2 jobs planned in Berlin.')).toBeVisible();
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect(page.getByText('2 jobs, 0 inspections')).toBeVisible();
  const shownIn = async (id: string, field: string) =>
    (await device.call<RecordView>('GET', `/records/${id}`)).fields.find(({ name }) => name === field)?.display ?? '';
  await expect.poll(() => shownIn(jam.id, 'assignee')).toBe('');

  const phone = await Phone.start(world, gateway);
  await phone.pair(device);
  const main = () => phone.page.getByRole('main');
  await phone.open('/site-choice');
  await main().getByRole('checkbox', { name: 'Berlin' }).click();
  await expect(main().getByText(/kB · As of/)).toHaveCount(2);
  await phone.goOffline();
  await phone.restart('/');
  await main()
    .getByRole('link', { name: /^Berlin/ })
    .tap();
  await main().getByRole('searchbox').fill('jam');
  await expect(main().getByRole('listitem')).toHaveCount(1);
  await phone.expectAccessible();
  await main()
    .getByRole('link', { name: /Paper jam/ })
    .tap();
  await main().getByRole('button', { name: 'Take' }).tap();
  await expect(main().getByText('Not synced yet')).toBeVisible();
  await phone.open('/sites/BER/access');
  await expect(main().getByText('Ring twice')).toBeVisible();

  await phone.open(`/assets/${laptop.id}/handover`);
  await main().getByRole('button', { name: 'Eva Keller' }).tap();
  phone.page.once('dialog', (question) => void question.accept());
  await main().getByRole('button', { name: 'Check out' }).tap();
  await expect(main().getByRole('link', { name: 'Check in' })).toBeVisible();

  await phone.goOnline();
  await phone.waitUntilSynced();
  expect(await shownIn(jam.id, 'assignee')).not.toBe('');
  expect(await shownIn(laptop.id, 'user')).toBe('Eva Keller');
});
