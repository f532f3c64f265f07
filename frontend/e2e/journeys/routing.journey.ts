import { NewTicket } from '../pages/newTicket';
import { TicketPage } from '../pages/ticket';
import { accessibilityViolations } from '../support/accessibility';
import { navigateInApp } from '../support/tour';
import { expect, journey } from '../support/world';

journey('a ticket finds its team and assignee, and a choice made offline wins', async ({ world }) => {
  const { a, b } = await world.office();
  const { page, device } = a;
  await device.waitForUserOf(b.device);
  const ada = (await device.call<{ person: { id: string } }>('GET', '/me')).person.id;
  const create = (kind: string, fields: object) => device.call<{ id: string }>('POST', `/records/${kind}`, { fields });
  const dora = await create('person', { title: 'Dora Maar', roles: ['technician'] });
  const team = await create('team', { title: 'Field support', members: [ada, dora.id] });
  for (const title of ['Printer jams on floor 2', 'Printer jams again'])
    await device.incident({ title, team: team.id, category: 'hardware' });
  const ticket = await device.incident({ title: 'The printer jams' });
  const suggestions = ({ page }: typeof a) => page.getByRole('region', { name: 'Suggested from similar tickets' });
  const properties = ({ page }: typeof a) => page.getByRole('complementary', { name: 'Properties' });

  await journey.step('The team takes turns, and Dora is absent', async () => {
    await navigateInApp(page, `/people/team/${team.id}`);
    await page.getByRole('button', { name: 'Edit: Automatic assignment' }).click();
    await page.getByRole('option', { name: 'Round robin' }).click();
    await expect(page.getByRole('button', { name: 'Edit: Automatic assignment' })).toHaveText('Round robin');
    await navigateInApp(page, `/people/person/${dora.id}`);
    await page.getByRole('button', { name: 'Add absence' }).click();
    await page.getByLabel('Last day').fill('2099-01-31');
    await page.getByRole('button', { name: 'Save absence' }).click();
    await expect(page.getByRole('list', { name: 'Absences' })).toContainText('Absent today');
    await b.device.waitForRecord(ticket.id);
    await expect.poll(async () => JSON.stringify(await b.device.call('GET', '/people'))).toContain('2099-01-31');
  });

  await journey.step('Offline, Blaise gets suggestions, sees the absence and picks himself', async () => {
    await b.frame.workOffline(true);
    const form = new NewTicket(b.page);
    await form.open();
    await b.page.keyboard.type('Printer jams');
    await suggestions(b).getByRole('button', { name: 'Accept Team: Field support' }).click();
    await expect(form.field('Team')).toHaveValue('Field support');
    await navigateInApp(b.page, `/tickets/${ticket.id}`);
    await b.page.getByRole('button', { name: 'Edit: Assignee' }).click();
    await expect(b.page.getByRole('option', { name: 'Dora Maar' })).toContainText('Absent until 31 Jan 2099');
    await b.page.getByRole('option', { name: 'Blaise Pascal' }).click();
    await expect(new TicketPage(b.page).status).toHaveText('In progress');
  });

  await journey.step('Meanwhile Ada accepts the suggestions, and it is her turn', async () => {
    await navigateInApp(page, `/tickets/${ticket.id}`);
    await suggestions(a).getByRole('button', { name: '2 of 2 similar tickets' }).first().click();
    await expect(suggestions(a).getByRole('link', { name: 'Printer jams again' })).toBeVisible();
    expect(await accessibilityViolations(page, false)).toEqual([]);
    await suggestions(a).getByRole('button', { name: 'Accept all' }).click();
    await page.getByRole('tab', { name: 'History' }).click();
    await expect(page.getByText('Round robin in Field support: Ada Lovelace was next in turn.')).toBeVisible();
    await expect(new TicketPage(page).status).toHaveText('New');
  });

  await journey.step('Blaise’s choice wins without a sync conflict', async () => {
    await b.frame.workOffline(false);
    for (const desktop of [a, b]) {
      const shown = new TicketPage(desktop.page);
      await expect(shown.pending).toHaveCount(0);
      await expect(properties(desktop)).toContainText('Blaise Pascal');
      await expect(shown.conflict('Assignee')).toHaveCount(0);
    }
  });
});
