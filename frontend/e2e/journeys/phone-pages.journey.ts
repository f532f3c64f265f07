import { officeWithPhones, Phone } from '../support/phone';
import { deliverPush, startPushService, subscribeLocally } from '../support/pushService';
import type { Device } from '../support/device';
import { navigateInApp } from '../support/tour';
import { expect, journey } from '../support/world';

const hourMs = 3_600_000;

const personOf = async (device: Device) => (await device.call<{ person: { id: string } }>('GET', '/me')).person.id;

async function create(device: Device, kind: string, fields: object): Promise<string> {
  const { id } = await device.call<{ id: string }>('POST', `/records/${kind}`, { fields });
  await device.waitForRecord(id);
  return id;
}

const edit = (device: Device, id: string, change: object) =>
  device.call('POST', `/records/${id}/changes`, { changes: [change] });

journey('an engineer is paged by Web Push, and acknowledges and approves offline', async ({ world }) => {
  const push = await startPushService(world);
  const { a, b, gateway } = await officeWithPhones(world, push.settings);
  const [ada, blaise] = [await personOf(a.device), await personOf(b.device)];
  await edit(b.device, blaise, { op: 'set', field: 'emergency_phone', value: '+44 7700 900123' });
  await create(a.device, 'rota', {
    title: 'Nights',
    members: [ada, blaise],
    first_hand_over: new Date(Date.now() - hourMs),
    zone: 'UTC',
  });
  const service = await create(a.device, 'service', { title: 'Telephony', owner: ada });
  await b.device.waitForRecord(service);
  const requestChange = async (title: string) => {
    const id = await create(b.device, 'change', {
      title,
      type: 'emergency',
      services: [service],
      risk: 'high',
      implementer: blaise,
      clash_reason: 'One visit',
      start: new Date(Date.now() + hourMs),
      end: new Date(Date.now() + 2 * hourMs),
      plan: 'Load it',
      test_plan: 'Make a call',
      backout_plan: 'Load the old firmware',
    });
    await edit(b.device, id, { op: 'transition', field: 'status', to: 'authorize' });
    await b.device.call('POST', '/sync/settle', {});
    return id;
  };
  const [approved, edited] = [await requestChange('Update the firmware'), await requestChange('Replace the switch')];
  const phone = await Phone.start(world, gateway);
  await phone.page.context().addInitScript(subscribeLocally, push.subscriptions);
  await phone.pair(a.device);
  const tap = (name: string) => phone.page.getByRole('button', { name, exact: true }).tap();
  const main = () => phone.page.getByRole('main');

  await journey.step('turn on notifications, and renew an expired subscription', async () => {
    await phone.open('/more');
    await tap('Turn on notifications');
    push.expiredPaths.add('/1');
    const renewed = phone.page.waitForResponse((response) => response.request().postData()?.includes('/2"') === true);
    await tap('Send test notification');
    await renewed;
    await tap('Send test notification');
    await expect(main()).toContainText('The push service has accepted');
    expect(push.received).toEqual([expect.stringContaining('Test notification')]);
    await phone.expectAccessible();
  });

  await phone.goOffline();
  const incident = await b.device.incident({
    title: 'Phones are down',
    description: 'No dial tone in hall 2.',
    impact: '1',
    urgency: '1',
  });
  await journey.step('read and acknowledge a pushed page without the gateway', async () => {
    await phone.open();
    await expect.poll(() => push.received).toHaveLength(2);
    expect(await deliverPush(phone.page, push.received[1] ?? '')).toMatch(/^P1 INC-.*: Phones are down$/);
    await tap('Acknowledge page');
    await expect(main()).toContainText('The escalation continues');
    await phone.restart();
    await expect(main().getByText('No dial tone in hall 2.')).toBeVisible();
    await phone.expectAccessible();
  });

  await journey.step('approve one change and reject another', async () => {
    await phone.page.getByRole('link', { name: /Update the firmware/ }).tap();
    await expect(main()).toContainText(/Risk: High.*Load the old firmware/s);
    await phone.page.getByLabel('Comment').fill('Tell reception first');
    await phone.expectAccessible();
    await tap('Approve');
    await phone.page.getByRole('link', { name: /Replace the switch/ }).tap();
    await tap('Reject');
    await expect(main()).toContainText('Enter a reason');
    await phone.page.getByLabel('Comment').fill('Too risky tonight');
    await tap('Reject');
    await expect(main()).toContainText('Rejection recorded');
  });

  await journey.step('the desktop has both, and the vote on an edited change does not count', async () => {
    await edit(b.device, edited, { op: 'set', field: 'title', value: 'Replace both switches' });
    await b.device.call('POST', '/sync/settle', {});
    await phone.goOnline();
    await phone.waitUntilSynced();
    const pages = phone.page.getByRole('region', { name: 'On-call pages' });
    await expect(pages.getByRole('article')).toBeHidden();
    await expect(pages).toContainText('Pages no longer reach this phone'); // the restarted browser has lost its subscription
    await phone.page.getByRole('link', { name: /Replace both switches/ }).tap();
    await expect(main()).toContainText(/Too risky tonight.*edited before this vote arrived/);
    await navigateInApp(b.page, `/tickets/${incident.id}`);
    await expect(b.page.getByRole('main')).toContainText('Acknowledged by Ada Lovelace');
    await navigateInApp(b.page, `/changes/${approved}`);
    await expect(b.page.getByRole('region', { name: 'Approval', exact: true })).toContainText(
      /Approved.*Tell reception first/,
    );
  });

  await journey.step('the rota hands over while the phone is offline', async () => {
    await phone.goOffline();
    await phone.page.clock.setFixedTime(Date.now() + 8 * 24 * hourMs);
    await phone.open('/on-call');
    await phone.page.reload();
    const onCall = phone.page.getByRole('article').filter({ hasText: 'On call now' });
    await expect(onCall.getByRole('link', { name: /Call Blaise/ })).toHaveAttribute('href', 'tel:+447700900123');
    await phone.expectAccessible();
  });
});
