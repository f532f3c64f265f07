import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Exchange } from '../pages/exchange';
import { TicketPage } from '../pages/ticket';
import { TicketList } from '../pages/ticketList';
import { accessibilityViolations } from '../support/accessibility';
import { incidentLog, writeIncidentLog } from '../support/data';
import { expect, journey } from '../support/world';

journey('logged incidents are checked, imported with their history, and not imported twice', async ({ world }) => {
  const { page, frame } = await world.site('A', { starter: true });
  const exchange = new Exchange(page);
  await frame.goTo('Import & export');

  await exchange.check(writeIncidentLog(world.folder));
  await expect(exchange.figure(exchange.plan, 'Incidents to create')).toHaveText('890');
  await expect(exchange.figure(exchange.plan, 'History entries')).toHaveText('5,998');
  await exchange.run();
  await expect(page.getByRole('progressbar', { name: 'Importing: incident_event_log.csv' })).toBeAttached();
  await expect(exchange.result).toBeVisible({ timeout: 60_000 });
  await expect(exchange.figure(exchange.result, 'Incidents created')).toHaveText('890');
  await page.getByRole('button', { name: 'View tickets' }).click();
  const list = new TicketList(page);
  await expect(list.grid).toHaveAttribute('aria-rowcount', String(incidentLog.incidents + 1));

  await list.row('INC-LYO-').first().getByRole('link').first().click();
  await page.getByRole('tab', { name: 'History' }).click();
  await expect(page.getByRole('tabpanel', { name: 'History' }).getByRole('listitem')).not.toHaveCount(0);
  await expect(new TicketPage(page).pending).toHaveCount(0, { timeout: 60_000 });

  await frame.goTo('Import & export');
  await page.getByRole('button', { name: 'Import another file' }).click();
  await exchange.check(writeIncidentLog(world.folder));
  await expect(
    page.getByText('Everything in this file already exists. Importing it would change nothing.'),
  ).toBeVisible();
  await expect(page.getByRole('button', { name: 'Import now' })).toBeDisabled();
});

journey('a doubtful table is corrected on one screen, and the site keeps its mapping', async ({ world }) => {
  const { page, frame } = await world.site('A', { starter: true });
  const exchange = new Exchange(page);
  const check = async (rows: string) => {
    const file = join(world.folder, 'tickets.csv');
    writeFileSync(file, `Number,Title,Status,Created,Xq\n${rows}\n`);
    await exchange.check(file);
  };
  await frame.goTo('Import & export');
  await check('T1,Printer jams,New,3/4/2026 09:00,Tray 2\nT2,VPN drops,Xqz,5/6/2026 10:00,Hourly');
  await expect(exchange.runButton).toBeDisabled();
  await expect(exchange.runButton).toHaveAccessibleDescription('Answer first: Date order');
  await exchange.choose(/^Date order/, /^Day first/);
  await expect(exchange.figure(exchange.plan, 'Incidents to create')).toHaveText('1');
  await expect(exchange.runButton).toHaveAccessibleDescription('1 row will be rejected');
  expect(await accessibilityViolations(page, false)).toEqual([]);
  await exchange.choose(/^Xqz/, 'In progress');
  await exchange.choose('Xq: Target field', /^Description/);
  await expect(exchange.figure(exchange.plan, 'Incidents to create')).toHaveText('2');

  const zone = page.getByRole('combobox', { name: 'Created: Time zone' });
  await zone.fill('Mars/Base');
  await zone.press('Enter');
  await expect(zone).toHaveAccessibleDescription(/“Mars\/Base” is not valid/);
  await expect(exchange.runButton).toBeDisabled();
  await zone.fill('Asia/Tokyo');
  await zone.press('Enter');
  await expect(exchange.plan).toContainText('Tray 2');

  await page.getByRole('button', { name: 'Save for site…' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Save' }).click();
  await expect(page.getByText('The mapping was saved for the site.')).toBeVisible();
  await exchange.run();
  await expect(exchange.figure(exchange.result, 'Incidents created')).toHaveText('2');

  await page.getByRole('button', { name: 'Import another file' }).click();
  await check('T3,No sound,Xqz,7/8/2026 11:00,Headset');
  await expect(page.getByText('The site’s mapping “tickets” is in use.')).toBeVisible();
  await expect(zone).toHaveValue('Asia/Tokyo');
  await expect(exchange.runButton).toHaveText('Import now');
  await page.getByRole('button', { name: 'Ignore mapping' }).click();
  await expect(exchange.runButton).toHaveAccessibleDescription('Answer first: Date order');
  const remove = page.getByRole('button', { name: 'Remove from site' });
  await remove.click();
  await page.getByText('This removes the mapping for all devices.').waitFor();
  await remove.click();
  await expect(page.getByText('The mapping of an earlier import on this device is not used.')).toBeVisible();
});
