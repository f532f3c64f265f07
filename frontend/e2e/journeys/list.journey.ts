import { TicketPage } from '../pages/ticket';
import { TicketList } from '../pages/ticketList';
import { incidentLog, writeIncidentLog } from '../support/data';
import { type Desktop, expect, journey, type World } from '../support/world';

/** A desktop with many incidents, at the list of all of them. */
async function listed(world: World): Promise<[Desktop, TicketList]> {
  const desktop = await world.site('A', {}, (device) => device.importLog(writeIncidentLog(world.folder)));
  const list = new TicketList(desktop.page);
  await desktop.page.getByRole('heading', { level: 1, name: 'My work' }).waitFor();
  await list.open();
  await list.view('All');
  await expect(list.grid).toHaveAttribute('aria-rowcount', String(incidentLog.incidents + 1));
  return [desktop, list];
}

journey('the list of 890 incidents is filtered, sorted, scrolled and navigated by keyboard', async ({ world }) => {
  const [{ page, frame }, list] = await listed(world);

  const choices = await list.filter('Status');
  const closed = await list.facetCount(choices, 'Closed');
  expect(closed).toBeGreaterThan(0);
  await choices.getByRole('checkbox', { name: 'Closed' }).check();
  await page.keyboard.press('Escape');
  await expect(list.grid).toHaveAttribute('aria-rowcount', String(closed + 1));
  const text = page.getByRole('textbox', { name: 'Filter by text' });
  // As slowly as people type: the list follows each letter, and none of them is taken for a key of the list.
  await text.pressSequentially('xylophone', { delay: 60 });
  await expect(text).toHaveValue('xylophone');
  await expect(page.getByText('No ticket matches these filters')).toBeVisible();
  await page.getByRole('button', { name: 'Clear filters' }).first().click();
  await expect(list.grid).toHaveAttribute('aria-rowcount', String(incidentLog.incidents + 1));

  await list.sortBy('Number');
  await expect(page.getByRole('columnheader', { name: 'Number' })).toHaveAttribute('aria-sort', 'ascending');
  // The header changes at once, but the previous rows stay until the sorted ones have loaded.
  await expect(list.rowAt(1)).toContainText('INC-LYO-00001');
  const oldest = await list.rowAt(1).textContent();
  await list.sortBy('Number');
  await expect(page.getByRole('columnheader', { name: 'Number' })).toHaveAttribute('aria-sort', 'descending');
  await expect(list.rowAt(1)).toContainText('INC-LYO-00890');
  await expect(list.rowAt(1)).not.toHaveText(oldest ?? '');

  await list.grid.focus();
  await page.keyboard.press('End');
  await expect(list.rowAt(incidentLog.incidents)).toBeInViewport();
  await expect(list.rowAt(incidentLog.incidents)).toHaveText(oldest ?? '');
  await page.keyboard.press('Home');
  await expect(list.rowAt(1)).toBeInViewport();

  await page.keyboard.press('j');
  await page.keyboard.press('j');
  await page.keyboard.press('k');
  await expect(list.active).toHaveAttribute('aria-rowindex', '3');
  await page.keyboard.press('x');
  await expect(list.selected).toHaveCount(1);
  await expect(page.getByRole('toolbar', { name: 'Actions' })).toContainText('1 selected');
  await page.keyboard.press('Escape');
  await expect(list.selected).toHaveCount(0);
  const title = await list.active.getByRole('link').first().textContent();
  await page.keyboard.press('Enter');
  await expect(new TicketPage(page).title).toHaveText(title ?? '');
  await page.keyboard.press('Escape');
  await expect(list.active).toHaveAttribute('aria-rowindex', '3');

  await journey.step('the palette opens a ticket by its number, typed in one go with Enter', async () => {
    for (const number of ['INC-LYO-00042', 'INC-LYO-00007', 'INC-LYO-00890']) {
      await frame.openPalette();
      await page.keyboard.type(number);
      await page.keyboard.press('Enter');
      await expect(new TicketPage(page).number).toHaveText(number);
      await expect(frame.palette).toBeHidden();
    }
  });
});

journey('the shortcut sheet lists the shortcuts of the current screen', async ({ world }) => {
  const { device, page } = await world.site('A');
  const sheet = page.getByRole('dialog', { name: 'Keyboard shortcuts' });
  await page.getByRole('heading', { level: 1, name: 'My work' }).waitFor();
  await page.keyboard.press('?');
  await expect(sheet.getByRole('region', { name: 'Go to' })).toContainText('Knowledge base');
  await expect(sheet.getByRole('region', { name: 'On a record' })).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(sheet).toBeHidden();

  const { id } = await device.incident({ title: 'Badge reader' });
  await page.goto(new URL(`/tickets/${id}`, page.url()).href);
  await new TicketPage(page).title.waitFor();
  await page.keyboard.press('?');
  await expect(sheet.getByRole('region', { name: 'On a record' })).toContainText('Add an internal note');
  await page.keyboard.press('Escape');
  await expect(sheet).toBeHidden();
});

journey('the list of requests shows no incidents after the list of all tickets', async ({ world }) => {
  const { device, page, frame } = await world.site('A');
  await device.incident({ title: 'No connection', impact: '2', urgency: '2' });
  await frame.goTo('Tickets');
  await expect(page.getByRole('main').getByText('No connection')).toBeVisible();
  await page.keyboard.type('gr');
  await expect(page.getByRole('heading', { level: 1, name: 'Requests' })).toBeVisible();
  await expect(page.getByRole('main').getByText('No connection')).toBeHidden();
});
