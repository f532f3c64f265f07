import { gzipSync } from 'node:zlib';
import type { TicketView } from '../../src/bridge/api.gen';
import { accessibilityViolations } from '../support/accessibility';
import { mockCameraWithQrCode, readQrCode } from '../support/camera';
import { pairingLink, Phone, phoneOrigin, siteWithPhones } from '../support/phone';
import { expect, journey } from '../support/world';

const stores = ['session', 'datasets', 'actions', 'files', 'drafts'];

journey('a phone is paired by QR code, keeps its outbox, and wipes itself when revoked', async ({ world }) => {
  const { page: desktop, frame, device, gateway } = await siteWithPhones(world);
  const phone = await Phone.start(world, gateway);
  const tap = (name: string) => phone.page.getByRole('button', { name, exact: true }).tap();
  const expectText = (text: string) => expect(phone.page.locator('body')).toContainText(text);
  const { person } = await device.call<{ person: { id: string } }>('GET', '/me');
  const ticket = await device.incident({ title: 'Scanner jams', assignee: person.id });
  const savedNotes = async () => {
    const { conversation } = await device.call<TicketView>('GET', `/tickets/${ticket.id}`);
    return conversation.filter(({ kind }) => kind === 'note').map(({ text }) => text);
  };
  const noteField = () => phone.page.getByRole('textbox', { name: 'Note' });
  const addNote = async (text: string) => {
    await phone.open(`/jobs/${ticket.id}/conversation`);
    await noteField().fill(text);
    await tap('Add note');
    await expectText('1 in outbox');
  };

  await frame.goTo('Settings');
  await desktop.getByRole('button', { name: 'Pair a phone' }).click();
  const dialog = desktop.getByRole('dialog', { name: 'Pair a phone' });
  await phone.page.goto(await readQrCode(await dialog.getByRole('img', { name: 'QR code' }).screenshot()));
  expect(await accessibilityViolations(desktop, false)).toEqual([]);
  await expectText('will be signed in as Ada Lovelace');
  await phone.page.getByLabel('Name of this phone').fill('Work phone');
  await phone.expectAccessible();
  await phone.waitUntilInstalled();

  // The link is used up, but the phone does not get the response.
  void phone.network.dropResponse(/pairing\/finish/);
  await tap('Pair phone');
  await expectText('cannot be reached');
  await expect(dialog).toContainText('“Work phone” is now paired');
  await desktop.keyboard.press('Escape');
  await phone.goOnline();
  await expectText('The browser may delete unsent work');
  await phone.waitUntilSynced();

  // A headless browser cannot install an app, so check what installing requires.
  const devTools = await phone.page.context().newCDPSession(phone.page);
  const { errors, data = '' } = await devTools.send('Page.getAppManifest');
  const manifest = JSON.parse(data) as { icons: { src: string }[] };
  expect(errors).toEqual([]);
  expect(manifest).toMatchObject({ name: 'Holdfast', display: 'standalone', start_url: '/phone/', scope: '/phone/' });
  const iconWidths = await phone.page.evaluate(
    (icons) =>
      Promise.all(icons.map(async ({ src }) => (await createImageBitmap(await (await fetch(src)).blob())).width)),
    manifest.icons,
  );
  expect(iconWidths).toEqual(expect.arrayContaining([192, 512]));

  await phone.goOffline();
  await phone.restart('/more');
  await expectText('Signed in as Ada Lovelace');
  await expectText('Offline');
  await phone.expectAccessible();
  await addNote('Cleaned the rollers');
  await phone.open();

  // Meanwhile the session has ended and the node has a new release.
  phone.network.withholdCookies = /session/;
  phone.network.suffixes.set('/phone/sw.js', '\n// a new release');
  await phone.goOnline();
  await expectText('Your session has expired');
  await phone.page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
  await Promise.all([phone.page.waitForEvent('load'), tap('Update app')]);
  await expectText('1 in outbox');
  await phone.page.getByRole('link', { name: 'Pair again' }).tap();
  await mockCameraWithQrCode(phone.page, await pairingLink(device));
  await tap('Scan QR code');
  await expect(phone.page.getByLabel('Name of this phone')).toHaveValue('Work phone');
  phone.network.withholdCookies = undefined;
  await tap('Pair phone');
  await phone.page.waitForURL(`${phoneOrigin}/phone/#/`);
  await phone.waitUntilSynced();
  expect(await savedNotes()).toEqual(['Cleaned the rollers']);

  await phone.goOffline();
  await addNote('Written after the theft');
  await noteField().fill('A draft');
  await frame.goTo('Devices');
  const phones = desktop.getByRole('region', { name: 'Phones' });
  await expect(phones.getByRole('listitem')).toHaveText([/Work phone.*Ada Lovelace/]);
  await phones.getByRole('button', { name: 'Revoke: Work phone' }).click();
  await expect(phones).toContainText('including unsent work');
  const [listed] = (await device.call<{ phones: [{ id: string }] }>('GET', '/phones')).phones;
  await phones.getByRole('button', { name: 'Revoke: Work phone' }).click();
  await phones.waitFor({ state: 'hidden' });
  await device.waitForRecord(listed.id);
  const cacheNames = () => phone.page.evaluate(() => caches.keys());
  expect(await cacheNames()).toContain('holdfast-pictures');
  await phone.goOnline();
  await expectText('This phone has been revoked');
  for (const store of stores) expect(await phone.stored(store), store).toEqual([]);
  expect(await cacheNames(), 'only the code stays').toEqual([expect.stringContaining('precache')]);
  await expect.poll(() => phone.page.context().cookies()).toEqual([]);
  await phone.expectAccessible();

  await phone.pair(device);
  await phones.waitFor();
  expect(await savedNotes()).toEqual(['Cleaned the rollers']);
  await phone.open('/more');
  phone.page.once('dialog', (question) => void question.accept());
  await tap('Unpair phone');
  await expectText('Scan QR code');
  await phones.waitFor({ state: 'hidden' });
  expect(await phone.page.context().cookies()).toEqual([]);
});

journey('the first screen needs at most 300 kB of compressed script, translations included', async ({ world }) => {
  const { device, gateway } = await siteWithPhones(world);
  const phone = await Phone.start(world, gateway, { locale: 'de-DE' });
  await phone.pair(device);
  await phone.restart();
  await expect(phone.page.getByRole('main')).toContainText('Heutige Einsätze');
  const scripts = await phone.page.evaluate(() => {
    const addresses = performance.getEntriesByType('resource').filter(({ name }) => name.endsWith('.js'));
    return Promise.all(addresses.map(async ({ name }) => (await fetch(name)).text()));
  });
  expect(scripts.join('')).toContain('Postausgang');
  const bytes = scripts.reduce((sum, script) => sum + gzipSync(script).length, 0);
  expect(bytes).toBeLessThanOrEqual(300_000);
});
