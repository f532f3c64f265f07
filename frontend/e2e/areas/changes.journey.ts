import type { Page } from '@playwright/test';
import { type Desktop, expect, journey } from '../support/world';

interface Created {
  id: string;
}

const soon = { timeout: 10_000 };
// Read once, so that a journey that runs across midnight plans everything for the same day.
const startedAt = Date.now();
const nextWeek = (hour: number) => new Date(new Date(startedAt).setHours(7 * 24 + hour, 0, 0, 0)).toISOString();

const planned = (desktop: Desktop, title: string, from: number, to: number, facts: Record<string, unknown>) =>
  desktop.device.call<Created>('POST', '/records/change', {
    fields: { title, type: 'normal', start: nextWeek(from), end: nextWeek(to), ...facts },
  });

const open = (page: Page, path: string) => page.goto(new URL(path, page.url()).href);
const part = (page: Page, name: string) => page.getByRole('region', { name, exact: true });
const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).click();
const personAt = async ({ device }: Desktop) => (await device.call<{ person: Created }>('GET', '/me')).person.id;

async function step(page: Page, from: string, label: string): Promise<void> {
  await press(page, new RegExp(`^Change status: ${from}`));
  await page.getByRole('menuitem', { name: label }).first().click();
}

journey(
  'a change is approved offline, causes a schedule conflict, is rescheduled and goes to the CAB',
  async ({ world }) => {
    const { a, b } = await world.office();
    const { person } = await b.device.call<{ person: Created }>('GET', '/me');
    const service = await a.device.call<Created>('POST', '/records/service', { fields: { title: 'Telephony' } });
    const asset = await a.device.call<Created>('POST', '/records/asset', {
      fields: { name: 'Core switch', class: 'network_device' },
    });
    for (const { id } of [service, asset]) await b.device.waitForRecord(id);
    const touches = { services: [service.id], assets: [asset.id] };
    const firmware = await planned(b, 'New firmware', 20, 22, { ...touches, owner: person.id, implementer: person.id });

    await b.page.goto(new URL(`/changes/${firmware.id}`, b.page.url()).href);
    await b.page.getByRole('button', { name: 'Assess', exact: true }).click();
    const chooseRisk = b.page.getByRole('button', { name: 'Edit: Risk' });
    await expect(chooseRisk).toBeVisible();
    await expect(b.page.getByRole('combobox', { name: /\?$/ })).toHaveCount(7);
    for (const question of await b.page.getByRole('combobox', { name: /\?$/ }).all()) {
      await question.click();
      await b.page.getByRole('listbox').last().getByRole('option').nth(1).click();
    }
    await expect(part(b.page, 'Risk')).toContainText(/Moderate.*Calculated · 33 of 100 \(18 of 54 points\)/);
    await expect(chooseRisk).toHaveCount(0);
    await press(b.page, 'Request approval');
    const asking = b.page.getByRole('dialog');
    await asking.getByLabel('Implementation plan').fill('Load it, start anew');
    await asking.getByLabel('Test plan').fill('Call the cellar');
    await asking.getByLabel('Backout plan').fill('Load the old one');
    await asking.getByRole('button', { name: 'Request approval' }).click();
    await expect(b.page.getByRole('region', { name: 'Approval' })).toContainText(
      'Ada Lovelace has not responded yet',
      soon,
    );

    const waiting = a.page.getByRole('list', { name: 'Awaiting your approval' });
    await a.page.goto(new URL('/inbox', a.page.url()).href);
    await expect(waiting).toContainText('New firmware', soon);
    await a.frame.workOffline(true);
    await expect(waiting).toContainText('Risk: Moderate');
    await a.page.keyboard.press('y');
    await expect(waiting).toHaveCount(0);
    await a.frame.goTo('My work');
    await planned(a, 'New cables', 21, 23, touches);
    await a.frame.workOffline(false);

    await expect(b.page.getByRole('button', { name: /Scheduled/ })).toBeVisible(soon);
    const clashes = b.page.getByRole('region', { name: 'Schedule conflicts' });
    await expect(clashes).toContainText('affects Core switch at the same time. The overlap is 60 minutes', soon);
    await expect(a.page.getByRole('list', { name: 'Your changes with schedule conflicts' })).toContainText(
      'New cables',
      soon,
    );
    await clashes.getByRole('button', { name: 'Move to free slot' }).click();
    await expect(clashes).toHaveCount(0);
    await expect(b.page.getByRole('button', { name: /Approval/ })).toBeVisible(soon); // other dates are approved anew
    await expect(b.page.getByRole('note')).toContainText(/Edited since the approval decision.*Start/);

    await open(a.page, `/changes/schedule?span=day&by=assets&at=${new Date(nextWeek(21)).toLocaleDateString('sv')}`);
    const bar = part(a.page, 'Core switch').getByRole('link', { name: 'New cables' });
    const said = a.page.getByRole('main').getByRole('status');
    await expect(bar).toHaveAttribute('data-clashing', 'false');
    await bar.hover();
    await a.page.mouse.down();
    await part(a.page, 'Core switch').getByRole('link', { name: 'New firmware' }).hover({ force: true });
    await expect(said).toContainText('affects Core switch at the same time');
    await a.page.mouse.move(700, 300);
    await a.page.mouse.up();
    await expect(said).toContainText('No schedule conflicts.');

    // Blaise chairs the board, and is never asked about his own; Ada answers on the agenda.
    const board = await b.device.call<Created>('POST', '/records/meeting', {
      fields: { title: 'Weekly board', chair: person.id },
    });
    await open(b.page, `/meetings/${board.id}`);
    await step(b.page, 'Scheduled', 'Start meeting');
    await expect(part(b.page, 'For decision')).toContainText('Waiting for Ada Lovelace');
    await expect(b.page.getByRole('button', { name: 'Approve: New firmware' })).toHaveCount(0);
    await b.page.getByLabel('Minutes: New firmware').fill('After the cables');
    await b.page.keyboard.press('Tab');
    await expect(b.frame.chip).toHaveText('Up to date');
    await a.device.waitForRecord(board.id);
    await open(a.page, `/meetings/${board.id}`);
    await press(a.page, 'Join meeting');
    await expect(part(b.page, 'Attendance')).toContainText('Ada Lovelace');
    await press(a.page, 'Approve: New firmware');
    await expect(part(b.page, 'Other agenda items')).toContainText(/New firmware.*Approved.*After the cables/);
  },
);

journey(
  'an emergency change is approved, implemented and backed out offline, and reviewed later',
  async ({ world }) => {
    const { node, a, b } = await world.office();
    const service = await a.device.call<Created>('POST', '/records/service', {
      fields: { title: 'Telephony', owner: await personAt(a) },
    });
    await b.device.waitForRecord(service.id);
    await a.device.waitForUserOf(b.device);
    await node.kill();
    const { id } = await planned(b, 'Patch the exchange', 20, 21, {
      type: 'emergency',
      services: [service.id],
      implementer: await personAt(b),
      backout_plan: 'Load the old firmware',
    });
    await open(b.page, `/changes/${id}`);
    await step(b.page, 'New', 'Request approval');
    await expect(part(b.page, 'Approval')).toContainText('Ada Lovelace has not responded yet');
    await open(a.page, '/inbox');
    await a.page.getByRole('button', { name: 'Approve: Patch the exchange' }).click({ timeout: 60_000 });

    await step(b.page, 'Scheduled', 'Start implementation');
    await press(b.page, 'Announce start of change');
    await press(b.page, 'Send announcement');
    await expect(a.page.getByText('Work on “Patch the exchange” has started').first()).toBeVisible();
    await b.device.call('POST', '/records/task', { fields: { title: 'Load it', task_for: id } });
    await part(b.page, 'Tasks')
      .getByRole('button', { name: /failed/i })
      .click();
    await expect(b.page.getByRole('alert').filter({ hasText: 'Failed: Load it' })).toContainText(
      'Load the old firmware',
    );
    await press(b.page, 'Confirm backout and start review');
    await a.device.incident({ title: 'No dial tone', service: service.id });
    await press(b.page, 'Confirm cause: No dial tone');
    await expect(b.page.getByText('This change caused 1 incident')).toBeVisible();

    await node.start();
    for (const { frame } of [a, b]) await expect(frame.chip).toHaveText('Up to date', { timeout: 60_000 });
    await open(b.page, '/my-work');
    await part(b.page, 'Your emergency changes to review').getByRole('link').click();
    await expect(part(b.page, 'Approval')).toContainText('Approved');
    await part(b.page, 'Tasks').getByRole('checkbox').click();
    await expect(part(b.page, 'Tasks').getByRole('checkbox')).toBeChecked();
    await step(b.page, 'Review', 'Close');
    await b.page.getByRole('dialog').getByRole('textbox').first().fill('Try it on the spare one first');
    await b.page.keyboard.press('Control+Enter');
    await expect(b.page.getByRole('button', { name: /^Change status: Closed/ })).toBeVisible();
  },
);

journey(
  'a release is deployed once its mandatory checks are done, and its notes list what it fixes',
  async ({ world }) => {
    const { a, b } = await world.office();
    // Ada approves both for change management and as the service's owner.
    await a.device.call('POST', '/config/roles', { op: 'enable', name: 'shared_approver' });
    await a.device.call('POST', '/config/publish', { message: 'Let one person approve' });
    const problem = await b.device.call<Created>('POST', '/records/problem', { fields: { title: 'Calls drop' } });
    const service = await a.device.call<Created>('POST', '/records/service', {
      fields: { title: 'Telephony', owner: await personAt(a) },
    });
    await b.device.waitForRecord(service.id);
    const { id } = await b.device.call<Created>('POST', '/records/release', {
      fields: {
        title: 'Exchange 12',
        owner: await personAt(b),
        services: [service.id],
        fixes: [problem.id],
        start: nextWeek(20),
        end: nextWeek(22),
        backout_plan: 'Load 11',
      },
    });
    await b.device.call('POST', '/records/task', {
      fields: { title: 'Test the backout plan', task_for: id, task_compulsory: true },
    });
    await open(b.page, `/releases/${id}`);
    await press(b.page, 'Generate release notes');
    await expect(part(b.page, 'Release notes')).toContainText('Calls drop');
    await step(b.page, 'In planning', 'Start development');
    await step(b.page, 'In development', 'Start testing');
    await step(b.page, 'In testing', 'Request approval');
    await open(a.page, '/inbox');
    await press(a.page, 'Approve: Exchange 12');

    await press(b.page, /^Change status: Approved/);
    const rollOut = b.page.getByRole('menuitem', { name: 'Deploy' });
    await expect(rollOut).toBeDisabled();
    await expect(rollOut).toContainText('Test the backout plan');
    await expect(b.page.getByRole('menuitem', { name: 'Reschedule' })).toBeFocused();
    await b.page.keyboard.press('Escape');
    await part(b.page, 'Tasks').getByRole('checkbox').click();
    await expect(part(b.page, 'Tasks').getByRole('checkbox')).toBeChecked();
    await step(b.page, 'Approved', 'Deploy');
    await expect(b.page.getByRole('button', { name: /^Change status: In deployment/ })).toBeVisible();
  },
);
