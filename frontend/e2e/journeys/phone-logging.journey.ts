import type { Attachments, RecordSummary } from '../../src/bridge/api.gen';
import { mockCameraWithQrCode } from '../support/camera';
import { Phone, siteWithPhones } from '../support/phone';
import { expect, journey } from '../support/world';

journey('an offline phone registers an asset and logs a ticket for it, in three taps each', async ({ world }) => {
  const { device, gateway } = await siteWithPhones(world);
  const phone = await Phone.start(world, gateway);
  await phone.pair(device);
  await phone.goOffline();
  const main = () => phone.page.getByRole('main');
  const tap = (name: string) => main().getByRole('button', { name, exact: true }).tap();
  const scanAndPhotograph = async (link: string, shown: string) => {
    await mockCameraWithQrCode(phone.page, 'PL-1');
    await main().getByRole('link', { name: link }).tap();
    await expect(main().getByRole('article')).toContainText(shown);
    const chooser = phone.page.waitForEvent('filechooser');
    await tap('Take photo');
    await (await chooser).setFiles({ name: 'fault.png', mimeType: 'image/png', buffer: await phone.page.screenshot() });
    await expect(main().getByRole('img', { name: 'fault.png' })).toBeVisible();
  };

  await scanAndPhotograph('Register asset', 'PL-1');
  await main().getByRole('textbox', { name: 'Name' }).fill('Hall plotter');
  await tap('Register asset');
  await expect(main().getByRole('listitem')).toContainText('Not synced yet');

  await scanAndPhotograph('Log ticket', 'Hall plotter');
  await main().getByRole('textbox', { name: 'Title' }).fill('Paper jam');
  await expect.poll(() => phone.stored('drafts')).toHaveLength(3);
  await phone.restart('/logged/ticket');
  await expect(main().getByRole('img', { name: 'fault.png' })).toBeVisible();
  await phone.expectAccessible();
  await tap('Create ticket');
  await expect(main().getByRole('listitem')).toContainText([/Paper jam.*Not synced yet/, /Hall plotter/]);

  await phone.goOnline();
  await phone.waitUntilSynced();
  await expect(main().getByRole('listitem')).toContainText([/Paper jam.*INC-/, /Hall plotter.*AST-/]);
  expect([...(await phone.stored('files')), ...(await phone.stored('drafts'))]).toEqual([]);
  const datasets = await phone.stored<{ name: string; data: { records: RecordSummary[] } }>('datasets');
  const [ticket, asset] = datasets.find(({ name }) => name === 'logged')?.data.records ?? [];
  for (const record of [ticket, asset])
    expect(JSON.stringify(await device.call<Attachments>('GET', `/records/${record?.id}/attachments`))).toContain(
      'fault.png',
    );
  expect(JSON.stringify(await device.call('GET', `/records/${ticket?.id}/links`))).toContain('Hall plotter');
});
