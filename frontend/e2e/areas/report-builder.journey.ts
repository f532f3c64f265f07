import { readFile } from 'node:fs/promises';
import { accessibilityViolations } from '../support/accessibility';
import { chooseOption } from '../support/select';
import { expect, journey } from '../support/world';

journey('a manager builds reports, opens a cell, and schedules a report', async ({ world }) => {
  const { page, frame, device } = await world.site('A', { starter: true, sample: true });
  const control = (name: string) => page.getByRole('combobox', { name, exact: true });
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const pick = async (name: string, option: string) => {
    await control(name).fill(option);
    await page.getByRole('listbox').getByRole('option', { name: option, exact: true }).first().click();
  };
  const result = page.getByRole('region', { name: 'Result', exact: true });
  const heading = result.getByRole('heading').first();
  const records = page.getByRole('region', { name: 'Underlying records' });

  await journey.step('a list becomes a report of priority by category, whose cell opens its ticket', async () => {
    await device.incident({ title: 'Franking machine jams' });
    await page.goto(new URL('/tickets?q=franking', page.url()).href);
    await press('Create report');
    await expect(page.getByLabel('Contains text')).toHaveValue('franking');
    await pick('Group by', 'Category');
    await pick('Then by', 'Priority');
    await expect(heading).toContainText(/category.*priority/i);
    await chooseOption(control('Chart type'), 'Pivot table');
    await result.getByRole('table').first().getByRole('cell').getByRole('link').first().press('Enter');
    await expect(page).toHaveURL(/row=.*column=/);
    await expect(records.getByRole('link', { name: /Franking machine jams/ })).toBeInViewport();
    await expect(records.getByRole('row')).toHaveCount(2);
    await expect(records.getByRole('columnheader', { name: 'Value' })).toHaveCount(0);
    expect(await accessibilityViolations(page, false)).toEqual([]);
    const download = page.waitForEvent('download');
    await records.getByRole('button', { name: 'Export' }).click();
    await page.getByRole('menuitem', { name: 'CSV' }).click();
    expect(await readFile(await (await download).path(), 'utf8')).toContain('Franking machine jams');
  });

  await journey.step('SLA by team against the last quarter, and a range that includes its last day', async () => {
    await frame.goTo('Reports');
    await page.getByRole('link', { name: 'Report builder' }).click();
    await pick('Metric', 'SLA compliance');
    await pick('Group by', 'Team');
    await chooseOption(control('Period'), 'This quarter');
    await page.getByLabel('Compare with previous period').click();
    await expect(heading).toContainText('SLA compliance by team');
    await expect(page).toHaveURL(/period=quarter.*compare=true/);
    await chooseOption(control('Period'), 'Custom range');
    const from = page.getByLabel('From', { exact: true });
    await from.fill('2024-10-01');
    await expect(page).toHaveURL(/from=2024-10-01/);
    await page.getByLabel('To', { exact: true }).fill('2024-03-31');
    await expect(page.getByText('The end date must not be before the start date.')).toBeVisible();
    await expect(from).toHaveValue('01/10/2024');
    await from.fill('2024-03-01');
    await expect(page).toHaveURL(/from=2024-03-01&to=2024-04-01/);
  });

  await journey.step('assets out of warranty by site are scheduled, reopened and updated', async () => {
    await device.call('POST', '/records/asset', {
      fields: { name: 'old-laptop', class: 'laptop', warranty_until: '2020-03-01T12:00:00Z' },
    });
    const { total } = await device.call<{ total: number }>(
      'GET',
      '/records?kind=asset&view=all&filter=warranty_until:..today-1',
    );
    expect(total).toBeGreaterThan(0);
    const totalLink = result.getByRole('link', { name: `Assets: ${String(total)}`, exact: true });
    await pick('Report on', 'Assets');
    await expect(control('Period')).toHaveValue('All time');
    await pick('Group by', 'Site');
    await pick('Add filter', 'Warranty until');
    await chooseOption(control('Warranty until'), 'Before today');
    await expect(totalLink).toBeInViewport();

    await press('Save or schedule');
    await chooseOption(control('Send by email'), 'Every Monday');
    await chooseOption(control('Language'), 'Deutsch');
    await expect(page.getByRole('dialog').getByLabel('Name')).toHaveValue(/nach Standort/);
    await page.getByRole('dialog').getByLabel('Name').fill('Out of warranty');
    await expect(page.getByRole('dialog')).toContainText('No mailbox can send email');
    expect(await accessibilityViolations(page, false)).toEqual([]);
    await press('Save report');
    await expect(page).toHaveURL(/figures\/reports\//);
    await expect(totalLink).toBeVisible();
    const savedAddress = page.url();

    await press('Open in report builder');
    await expect(control('Warranty until')).toHaveValue('Before today');
    await pick('Then by', 'Status');
    await press('Save or schedule');
    await press('Update report');
    await expect(page).toHaveURL(savedAddress);
    await expect(result).toContainText(/Monday.*by site, by status/i);
  });

  await journey.step('every template has a result', async () => {
    await press('Open in report builder');
    await press('Templates');
    for (const name of await page.getByRole('menuitem').allInnerTexts()) {
      const before = (await heading.textContent()) ?? '';
      await page.getByRole('menuitem', { name }).click();
      await expect(heading, name).not.toHaveText(before);
      await press('Templates');
    }
    await page.getByRole('menuitem', { name: 'Problems opened and MTTR' }).click();
    await expect(heading).toContainText('average');
    await chooseOption(control('Statistic'), 'Median');
    await expect(heading).toContainText('median');
  });
});
