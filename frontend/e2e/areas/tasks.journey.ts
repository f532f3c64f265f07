import { NewTicket } from '../pages/newTicket';
import { TicketPage } from '../pages/ticket';
import { expect, journey } from '../support/world';

journey(
  'tasks are added, ordered and completed on two desktops, one offline; ending the ticket asks about open ones',
  async ({ world }) => {
    const { node, a, b } = await world.office();
    await a.device.waitForUserOf(b.device);
    await new NewTicket(a.page).write({ title: 'New desk for the reception', caller: 'Blaise' });
    const tasks = (page: typeof a.page) => page.getByRole('list', { name: 'Tasks' }).getByRole('listitem');
    const newTask = a.page.getByRole('textbox', { name: 'Add a task' });
    await expect(newTask).toBeVisible();
    await a.page.keyboard.press('w');
    for (const title of ['Order the desk', 'Lay the cables', 'Carry it up']) {
      await a.page.keyboard.type(title);
      await a.page.keyboard.press('Enter');
      await expect(tasks(a.page).filter({ hasText: title })).toBeVisible();
      await expect(newTask).toHaveValue('');
    }
    await a.page.keyboard.press('Escape');
    await a.page.getByRole('button', { name: 'Move up: Carry it up' }).click();
    await expect(tasks(a.page)).toContainText(['Order the desk', 'Carry it up', 'Lay the cables']);

    const carry = tasks(a.page).filter({ hasText: 'Carry it up' });
    await carry.getByRole('button', { name: 'Assignee and due date: Carry it up' }).click();
    await carry.getByRole('button', { name: 'Edit: Assignee' }).click();
    await a.page.keyboard.type('Blaise');
    await a.page.getByRole('option', { name: /Blaise Pascal/ }).click();
    await expect(carry).toContainText('Blaise Pascal');

    await b.page.goto(`${new URL(b.page.url()).origin}/my-work`);
    const mine = b.page.getByRole('list', { name: 'My tasks' });
    await expect(mine).toContainText('Carry it up', { timeout: 10_000 });
    await expect(mine).toContainText('New desk for the reception');

    await node.kill(); // both continue offline
    await mine.getByRole('checkbox', { name: 'Done: Carry it up' }).click();
    await expect(mine).toHaveCount(0);
    await a.page.getByRole('checkbox', { name: 'Done: Order the desk' }).click();
    await expect(a.page.getByRole('checkbox', { name: 'Done: Order the desk' })).toBeChecked();
    await node.start();

    await expect(a.page.getByRole('checkbox', { name: 'Done: Carry it up' })).toBeChecked({ timeout: 20_000 });
    await expect(a.page.getByText('2 of 3 done')).toBeVisible();
    const ticket = new TicketPage(a.page);
    await ticket.status.click();
    await a.page.getByRole('menuitem', { name: /^Cancel/ }).click();
    await expect(a.page.getByRole('dialog')).toContainText('1 task is still open.');
  },
);
