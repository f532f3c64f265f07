import type { Page } from '@playwright/test';
import { TicketPage } from '../pages/ticket';
import { accessibilityViolations } from '../support/accessibility';
import { expect, journey } from '../support/world';

interface Created {
  id: string;
}

const [ada, blaise] = ['Ada Lovelace', 'Blaise Pascal'];
const pins: Record<string, string> = { [ada]: '271828', [blaise]: 'thinking reed' };

const open = (page: Page, path: string) => page.goto(new URL(path, page.url()).href);
const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).click();

/** Fills in the form for a new PIN and saves it. */
async function choosePin(page: Page, person: string): Promise<void> {
  await page.getByLabel('New PIN or passphrase').fill(pins[person] ?? '');
  await page.getByLabel('Repeat the new PIN').fill(pins[person] ?? '');
  await press(page, 'Save PIN');
}

/** Submits a PIN on the sign-in screen. */
async function enterPin(page: Page, pin: string | undefined): Promise<void> {
  await page.getByLabel('Your personal PIN', { exact: true }).fill(pin ?? '');
  await page.keyboard.press('Enter');
}

/** Locks the computer through the user menu, and chooses the next person on the sign-in screen. */
async function switchUser(page: Page, from: string, to: string): Promise<void> {
  await page.getByRole('banner').getByRole('button', { name: from }).click();
  await page.getByRole('menuitem', { name: 'Switch user' }).click();
  await page.getByRole('group', { name: 'People on this computer' }).getByRole('button', { name: to }).click();
}

journey('two people work on one computer while the node is down', async ({ world }) => {
  const { node, a, b } = await world.office();
  const { page } = b;
  const ticket = new TicketPage(page);
  const note = page.getByRole('textbox', { name: 'Write an internal note…' });
  const me = async ({ device }: typeof a) => (await device.call<{ person: Created }>('GET', '/me')).person.id;
  const service = await a.device.call<Created>('POST', '/records/service', {
    fields: { title: 'Telephony', owner: await me(a) },
  });
  await b.device.waitForRecord(service.id);
  await a.device.waitForUserOf(b.device);
  await node.kill();

  await open(page, '/settings');
  await press(page, 'Choose PIN');
  await choosePin(page, blaise);
  await expect(page.getByRole('button', { name: 'Change PIN' })).toBeVisible();

  // Ada, the administrator, adds herself from her laptop, which reaches Blaise's computer directly.
  await open(a.page, '/administration/system?tab=devices');
  await press(a.page, 'Users: Desktop B');
  await a.page.getByRole('combobox', { name: 'Person to add' }).fill('Ada');
  await a.page.getByRole('option', { name: ada }).click();
  await press(a.page, 'Add user');
  const code = await a.page.getByLabel('Sign-in code', { exact: true }).innerText();
  expect(await accessibilityViolations(a.page, false)).toEqual([]);
  await expect
    .poll(async () => (await b.device.call<{ people: unknown[] }>('GET', '/sign-in')).people.length, {
      timeout: 60_000,
    })
    .toBe(2);
  await b.frame.workOffline(true);

  const inHours = (hours: number) => new Date(Date.now() + hours * 3_600_000).toISOString();
  const change = await b.device.call<Created>('POST', '/records/change', {
    fields: {
      title: 'Patch the exchange',
      type: 'emergency',
      start: inHours(2),
      end: inHours(3),
      services: [service.id],
      implementer: await me(b),
      backout_plan: 'Load the old firmware',
    },
  });
  await open(page, `/changes/${change.id}`);
  await press(page, /^Change status: New/);
  await page.getByRole('menuitem', { name: 'Request approval' }).first().click();
  const approval = page.getByRole('region', { name: 'Approval', exact: true });
  await expect(approval).toContainText(`${ada} has not responded yet`);
  const { id } = await b.device.incident({ title: 'No dial tone' });
  await b.frame.openPalette();
  await b.frame.searchPalette('No dial tone');
  await page.keyboard.press('Enter');
  await expect(ticket.title).toContainText('No dial tone');
  await ticket.say('note', 'The line is dead');
  await page.keyboard.press('n');
  await note.fill('Half a thought');

  await switchUser(page, blaise, ada);
  expect(await page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith('holdfast:')))).toEqual([
    'holdfast:prefs',
  ]);
  await page.getByLabel('Sign-in code').fill(code);
  expect(await accessibilityViolations(page, true)).toEqual([]);
  await choosePin(page, ada);
  await page.getByRole('link', { name: 'Open inbox' }).click();
  await press(page, 'Approve: Patch the exchange');
  await expect(page.getByRole('button', { name: 'Approve: Patch the exchange' })).toBeHidden();
  await open(page, `/tickets/${id}`);
  await expect(ticket.title).toContainText('No dial tone');
  await page.keyboard.press('n');
  await expect(note).toHaveText('');
  await note.press('Escape');
  await ticket.say('note', 'The patch is approved');

  // The program locks by itself, as after the idle time, while a dialog without a draft is open.
  await open(page, '/administration/system?tab=devices');
  await press(page, /^Edit.*Desktop B/);
  await page.getByRole('dialog').getByRole('textbox').first().fill('Crisis room');
  await b.device.call('POST', '/sign-in/lock', {});
  await enterPin(page, pins[ada]);
  await expect(page.getByRole('dialog', { name: 'Unsaved text' }).getByRole('textbox')).toHaveValue('Crisis room');
  await press(page, 'Discard text');
  await page.getByRole('dialog').waitFor({ state: 'hidden' });

  await b.frame.openPalette();
  await b.frame.searchPalette('Lock Holdfast');
  await page.getByRole('option', { name: 'Lock Holdfast', exact: true }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(ada);
  await expect(b.device.call('GET', `/records/${id}`)).rejects.toThrow('computer_locked');
  await enterPin(page, pins[blaise]);
  await expect(page.getByRole('alert')).toContainText('The PIN is wrong');
  expect(await accessibilityViolations(page, true)).toEqual([]);
  await press(page, 'Switch user');
  await press(page, blaise);
  await enterPin(page, pins[blaise]);

  // Blaise is back on his ticket, with his draft.
  await expect(ticket.title).toContainText('No dial tone');
  await page.keyboard.press('n');
  await expect(note).toHaveText('Half a thought');

  await node.start();
  await b.frame.workOffline(false);
  await expect(b.frame.chip).toHaveText('Up to date', { timeout: 60_000 });
  const entries = ticket.conversation.getByRole('listitem');
  await expect(entries.filter({ hasText: 'The line is dead' })).toContainText(blaise);
  await expect(entries.filter({ hasText: 'The patch is approved' })).toContainText(ada);
  await open(page, `/changes/${change.id}`);
  await expect(approval).toContainText(`${ada} approved`);
  // The wrong PIN is refused, and so are requests that were under way when the computer locked.
  expect(world.takeComplaints().filter((complaint) => !/status of 40[13]/.test(complaint))).toEqual([]);
});
