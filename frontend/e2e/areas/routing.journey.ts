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

  await journey.step('Still offline, he measures the accuracy: the first ticket has none to learn from', async () => {
    await b.frame.openPalette();
    await b.frame.searchPalette('accuracy');
    await b.frame.palette.getByRole('option', { name: 'Accuracy of suggestions' }).first().click();
    const cells = b.page.getByRole('row', { name: 'Category' }).getByRole('cell');
    const correct = '100 % (1 of 1)';
    await expect(cells).toHaveText(['Category', '2', '50 % (1 of 2)', correct, correct, correct]);
    expect(await accessibilityViolations(b.page, false)).toEqual([]);
    await navigateInApp(b.page, `/tickets/${ticket.id}`);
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

  await journey.step('A ticket says that nobody is available, and the team’s page says why', async () => {
    const eva = await create('person', { title: 'Eva Lund', roles: ['requester'] });
    const members = [dora.id, eva.id];
    const nights = await create('team', { title: 'Night shift', members, assignment_method: 'load_balancing' });
    await device.incident({ title: 'Door is stuck', assignee: dora.id });
    const waiting = await device.incident({ title: 'Alarm sounds', team: nights.id });
    await navigateInApp(page, `/tickets/${waiting.id}`);
    await expect(properties(a)).toContainText('Nobody in this team is available');
    await page.getByRole('link', { name: 'View availability' }).click();
    const availability = page.getByRole('region', { name: 'Availability for automatic assignment' });
    await expect(availability.getByRole('cell')).toHaveText([
      'Dora Maar',
      'Absent until 31 Jan 2099',
      '1',
      'Eva Lund',
      'No role that may edit tickets',
      '0',
    ]);
    await expect(availability).toContainText('Nobody is available.');
    expect(await accessibilityViolations(page, false)).toEqual([]);
    await device.call('POST', `/records/${eva.id}/changes`, {
      changes: [{ op: 'add', field: 'roles', value: 'technician' }],
    });
    await expect(availability.getByRole('row', { name: 'Eva Lund Available 1' })).toBeVisible();
  });
});
