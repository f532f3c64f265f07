import { NewTicket } from '../pages/newTicket';
import { TicketPage } from '../pages/ticket';
import { TicketList } from '../pages/ticketList';
import { chooseAction } from '../support/actions';
import { expect, journey } from '../support/world';

journey(
  'two tickets are merged while an offline colleague works on one of them, and are unmerged later',
  async ({ world }) => {
    const { a, b } = await world.office();
    await a.device.waitForUserOf(b.device);
    const [here, there] = [new TicketPage(a.page), new TicketPage(b.page)];
    await new NewTicket(a.page).write({ title: 'No network on floor 3', caller: 'Ada' });
    await expect(here.title).toHaveText('No network on floor 3');
    await new NewTicket(a.page).write({ title: 'Cannot reach the shared drive', caller: 'Blaise' });
    await expect(here.title).toHaveText('Cannot reach the shared drive');
    const [mine, theirs] = [new TicketList(a.page), new TicketList(b.page)];
    await theirs.open();
    await theirs.openTicket('Cannot reach the shared drive');
    await expect(there.pending).toHaveCount(0);
    await b.frame.workOffline(true);

    await chooseAction(a.page, 'Merge into another ticket');
    const dialog = a.page.getByRole('dialog');
    await dialog.getByRole('combobox', { name: 'Merge into' }).fill('floor 3');
    await a.page.getByRole('option', { name: /No network on floor 3/ }).click();
    await expect(dialog.getByRole('status')).toContainText('1 ticket will be closed and merged into INC-LYO-00001');
    await dialog.getByRole('button', { name: 'Merge', exact: true }).click();
    await expect(a.page.getByRole('main')).toContainText('Merged into INC-LYO-00001');

    await there.say('note', 'Blaise restarted the switch');
    await b.device.call('POST', '/records/task', {
      fields: { title: 'Label the cable', task_for: b.page.url().split('/').at(-1) },
    });
    await b.frame.workOffline(false);
    await a.page.getByRole('main').getByRole('link', { name: 'INC-LYO-00001 No network on floor 3' }).click();
    await expect(here.title).toHaveText('No network on floor 3');
    await expect(here.conversation).toContainText('Blaise restarted the switch');
    await expect(here.conversation).toContainText('on INC-LYO-00002');
    const tasks = a.page.getByRole('list', { name: 'Tasks' });
    await expect(tasks).toContainText('Label the cable');
    const same = a.page.getByRole('region', { name: 'Merged tickets' });
    await expect(same).toContainText('Additional requester: Blaise Pascal');
    await mine.open();
    await expect(mine.row('No network on floor 3')).toBeVisible();
    await expect(mine.row('Cannot reach the shared drive')).toHaveCount(0);

    await mine.openTicket('No network on floor 3');
    await same.getByRole('button', { name: 'Undo merge' }).click();
    await expect(same).toHaveCount(0);
    await expect(tasks).toHaveCount(0);
    await expect(here.conversation).not.toContainText('Blaise restarted the switch');
    await expect(there.status).toHaveText('New');
    await expect(there.conversation).toContainText('Blaise restarted the switch');

    // They are no one matter, but the second is a part of the first: both are resolved in one step.
    const [whole, part] = [a.page, b.page].map((page) => page.url().split('/').at(-1) ?? '');
    await a.device.call('POST', `/records/${part ?? ''}/links`, { as: 'part_of', to: whole });
    const parts = a.page.getByRole('region', { name: 'Child tickets' });
    await expect(parts).toContainText('Blaise Pascal');
    await parts.getByRole('button', { name: 'Reply to open child tickets' }).click();
    await dialog.getByRole('textbox', { name: 'Message to requesters' }).fill('The switch was replaced');
    await dialog.getByRole('checkbox', { name: 'Include this ticket' }).check();
    await expect(dialog.getByRole('status')).toContainText('2 requesters will receive this reply');
    await dialog.getByRole('button', { name: 'Send to all' }).click();
    await expect(there.conversation).toContainText('The switch was replaced');
    await expect(here.conversation).toContainText('The switch was replaced');
    await a.page.keyboard.press('Control+z');
    for (const ticket of [here, there]) await expect(ticket.conversation).toContainText('Withdrawn by the author');
  },
);
