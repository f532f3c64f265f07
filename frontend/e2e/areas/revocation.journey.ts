import { Frame } from '../pages/frame';
import { expect, journey } from '../support/world';

journey('an administrator revokes a stolen laptop, and its data is wiped at the next contact', async ({ world }) => {
  const node = await world.node();
  const a = await world.joined('A', node, 'Ada Lovelace');
  const b = await world.joined('B', node, 'Blaise Pascal');
  await new Frame(a.page).goTo('Devices');
  const row = a.page.getByRole('table', { name: 'Devices' }).getByRole('row').filter({ hasText: 'Blaise Pascal' });
  await row.getByRole('button', { name: /^Revoke / }).click();
  const form = a.page.getByRole('dialog', { name: /^Revoke / });
  await form.getByRole('radio', { name: 'Lost, stolen or compromised' }).check();
  await form.getByRole('textbox', { name: 'Reason' }).fill('Stolen on the train');
  await form.getByRole('checkbox', { name: 'Wipe the device’s data' }).check();
  await form.getByRole('button', { name: 'Revoke device' }).click();
  await expect(row).toContainText('Stolen on the train · data will be wiped');

  await expect(b.page.getByRole('heading', { level: 1, name: 'Welcome to Holdfast' })).toBeVisible();
  await expect(b.page.getByText(/^An administrator of .* revoked this device, and its data was erased/)).toBeVisible();
  // What the window asked for in the moment of the wipe is refused, with 503 while the store closes and 409 afterwards.
  expect(world.takeComplaints().filter((complaint) => !/^B: .*status of (409|503)/.test(complaint))).toEqual([]);
});
