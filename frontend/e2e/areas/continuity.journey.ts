import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { accessibilityViolations } from '../support/accessibility';
import { navigateInApp } from '../support/tour';
import { type Desktop, expect, journey } from '../support/world';

const region = (page: Page, name: string) => page.getByRole('region', { name, exact: true });
const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const yours = ({ page }: Desktop, step: string) => region(page, 'Your current step').getByRole('group', { name: step });

async function finish({ page }: Desktop, step: string, note = ''): Promise<void> {
  const row = region(page, 'Steps').getByRole('listitem').filter({ hasText: step });
  await row.getByRole('button').first().click();
  await row.getByRole('textbox').fill(note);
  await row.getByRole('button', { name: 'Done', exact: true }).click();
  await expect(row.getByRole('button', { name: 'Reopen step' })).toBeVisible();
}

journey('an exercise on three desktops, two offline and one killed, ends in one timeline', async ({ world }) => {
  const { node, a, b } = await world.office();
  let c = await world.joined('C', node, 'Carl Gauss');
  for (const [{ device }, title] of [
    [a, 'Lead'],
    [b, 'Network'],
    [c, 'Storage'],
  ] as const) {
    const { person } = await device.call<{ person: { id: string } }>('GET', '/me');
    await a.device.waitForRecord(person.id);
    await a.device.call('POST', '/records/plan_role', { fields: { title, held_by: person.id } });
  }
  await a.frame.goTo('Continuity');
  await a.page.getByRole('link', { name: 'New plan' }).click();
  await a.page.getByRole('textbox', { name: 'Title' }).fill('Power cut');
  await a.page.keyboard.press('Control+Enter');
  await press(a.page, 'Add step');
  const stepTitle = a.page.getByRole('dialog').getByRole('textbox', { name: 'Title' });
  const steps = [
    ['Call everybody', 'Lead', 'Control+Shift+Enter'],
    ['Switches', 'Network', 'Control+Shift+Enter'],
    ['Disks', 'Storage', 'Control+Enter'],
  ] as const;
  for (const [title, role, save] of steps) {
    await expect(stepTitle).toBeFocused();
    await expect(stepTitle).toHaveValue('');
    await a.page.keyboard.type(title);
    await a.page.getByRole('combobox', { name: 'Emergency role' }).fill(role);
    await a.page.getByRole('option', { name: role, exact: true }).click();
    await a.page.keyboard.press(save);
  }
  await expect(stepTitle).toBeHidden();
  for (const [title] of steps)
    await expect(region(a.page, 'Steps').getByRole('button', { name: title })).toContainText('Critical path');
  expect(await accessibilityViolations(a.page, false)).toEqual([]);
  await b.frame.goTo('Continuity');
  await expect(region(b.page, 'Plans')).toContainText('Estimated recovery time 45 min');
  await b.device.call('POST', '/sync/pause');

  await a.page.keyboard.press('x');
  await expect(yours(a, 'Call everybody')).toBeVisible();
  await a.page.keyboard.press('d');
  await expect(region(a.page, 'Timeline')).toContainText('completed Call everybody');
  const event = new URL(a.page.url()).pathname;
  await c.frame.goTo('Continuity');
  await region(c.page, 'Active events').getByRole('link', { name: 'Power cut' }).click();
  await expect(region(c.page, 'Timeline')).toContainText('completed Call everybody');
  await c.device.call('POST', '/sync/pause');

  // Blaise has heard nothing of it, and starts the plan himself.
  await press(b.page, 'Start exercise');
  await finish(b, 'Call everybody');
  await expect(yours(b, 'Switches')).toBeVisible();
  await finish(b, 'Switches', 'Port 7 is dead');
  await b.page
    .locator('input[type=file]')
    .first()
    .setInputFiles({ name: 'ports.txt', mimeType: 'text/plain', buffer: Buffer.from('7') });
  await expect(region(b.page, 'Timeline')).toContainText('ports.txt');
  await finish(c, 'Switches');
  await yours(c, 'Disks').getByRole('button', { name: 'Start step' }).click();
  await expect(yours(c, 'Disks')).toContainText('In progress');
  await c.page.close();
  await c.device.kill();
  c = await world.open(await c.device.start());
  await expect(region(c.page, 'Exercise: Power cut')).toContainText('Your step: Disks');
  await navigateInApp(c.page, event);
  await expect(yours(c, 'Disks')).toContainText('In progress');
  expect(await accessibilityViolations(c.page, false)).toEqual([]);
  await yours(c, 'Disks').getByRole('button', { name: 'Done' }).click();

  for (const { device } of [b, c]) await device.call('POST', '/sync/resume');
  const lines = [
    'Ada Lovelace started the plan',
    'Ada Lovelace completed Call everybody',
    'Blaise Pascal started the plan',
    'Blaise Pascal completed Call everybody',
    'Blaise Pascal completed Switches Port 7 is dead',
    'Blaise Pascal attached ports.txt',
    'Carl Gauss completed Switches',
    'Carl Gauss started Disks',
    'Carl Gauss completed Disks',
  ];
  for (const { page } of [a, b, c])
    await expect(region(page, 'Timeline').getByRole('listitem')).toContainText([...lines].reverse());
  await region(b.page, 'Your current step').getByRole('button', { name: 'Confirm recovery' }).click();
  for (const { page, frame } of [a, b, c]) {
    await expect(page.getByRole('button', { name: 'Save PDF report' })).toBeVisible();
    await expect(frame.chip).toHaveText('Up to date');
  }
});

journey(
  'a major incident reaches the status page, and the emergency pack opens without Holdfast',
  async ({ world }) => {
    const { page, device, frame } = await world.site('A', { starter: true, sample: true });
    await device.incident({ title: 'The whole floor is dark', impact: '1', urgency: '1' });
    await frame.goTo('Continuity');
    await expect(region(page, 'RTO and RPO conflicts')).toContainText(
      'Order intake has an RTO of 4 h but depends on lyo-vm-files, which has an RTO of 8 h.',
    );
    await page.getByRole('listitem').filter({ hasText: 'The whole floor is dark' }).getByRole('button').click();
    await press(page, 'Accept');
    for (const name of ['Incident lead', 'Technical lead', 'Communications lead', 'Scribe']) {
      await page.getByRole('dialog').getByRole('combobox', { name }).fill('Ada L');
      await page.getByRole('option', { name: 'Ada Lovelace' }).click();
    }
    await page.getByRole('dialog').getByRole('button', { name: 'Accept' }).click();
    await expect(page.getByText('First status update not posted yet')).toBeVisible();
    await page.getByLabel('Current situation').fill('The electrician is on the way');
    await page.getByLabel('Heading on the status page').fill('No power upstairs');
    await press(page, 'Post update');
    await expect(page.getByText('Next update due at')).toBeVisible();
    await navigateInApp(page, '/continuity/status');
    await expect(region(page, 'Current status')).toContainText('The electrician is on the way');
    expect(await accessibilityViolations(page, false)).toEqual([]);

    await navigateInApp(page, '/continuity/cut-off');
    await press(page, 'Enter paper form');
    await page.getByRole('textbox', { name: 'Paper form number' }).fill('LYO-KXQFM-07');
    await page.getByRole('textbox', { name: 'Title' }).fill('The till is dead');
    await page.getByRole('textbox', { name: 'Requester name (as entered)' }).fill('Ms Roux');
    await page.keyboard.press('Control+Enter');
    await expect
      .poll(() => device.call('GET', '/search?q=LYO-KXQFM-07'))
      .toMatchObject({ hits: [{ title: 'The till is dead' }] });

    await navigateInApp(page, '/continuity/pack');
    const saved = async (name: string) => {
      const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Save USB copy')]);
      await download.saveAs(join(world.folder, name));
      return pathToFileURL(join(world.folder, name)).href;
    };
    const open = await saved('open.html');
    await page.getByLabel('Encrypt the USB copy').check();
    await page.getByRole('textbox', { name: 'Passphrase' }).fill('vier Wörter öffnen sie');
    await press(page, 'Save settings');
    const shut = await saved('shut.html');
    await page.goto(open);
    await device.kill();
    const step = page.getByRole('heading', { name: '2. Bring the network up' });
    await expect(step).toBeVisible();
    await page.goto(shut);
    await page.getByLabel('Passphrase').fill('vier andere Wörter');
    await press(page, 'Open');
    await expect(page.getByRole('alert')).toBeVisible();
    await page.getByLabel('Passphrase').fill('vier Wörter öffnen sie '.normalize('NFD'));
    await press(page, 'Open');
    await expect(step).toBeVisible();
    const [pdf] = await Promise.all([page.waitForEvent('download'), page.getByText('Save as PDF').click()]);
    expect(await readFile(await pdf.path(), 'latin1')).toMatch(/^%PDF/);
  },
);
