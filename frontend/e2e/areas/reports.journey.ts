import { accessibilityViolations } from '../support/accessibility';
import { waitForContent } from '../support/navigation';
import { chooseOption } from '../support/select';
import { expect, journey } from '../support/world';

journey('a dashboard is arranged, and a bar drills down to its tickets by keyboard', async ({ world }) => {
  const { page, frame, device } = await world.site('A');
  await device.incident({ title: 'Scanner jams' });
  await frame.goTo('Reports');

  // The owner's comment stays with its period, both as a draft and after the export has saved it.
  await page.getByRole('button', { name: 'Export service report' }).click();
  const report = page.getByRole('dialog', { name: 'Service report' });
  const [period, comment] = [report.getByLabel('Period', { exact: true }), report.getByLabel('Owner’s comment for')];
  await chooseOption(period, 'Last month');
  await comment.fill('A quiet month.');
  await chooseOption(period, 'This month');
  await expect(comment).toHaveValue('');
  await chooseOption(period, 'Last month');
  await expect(comment).toHaveValue('A quiet month.');
  const download = page.waitForEvent('download');
  await report.getByRole('button', { name: 'Export report' }).click();
  expect((await download).suggestedFilename()).toMatch(/^Service report .*\.pdf$/);
  await expect(report).toContainText('Saved by');
  expect(await accessibilityViolations(page, false)).toEqual([]);

  // Scheduling keeps the chosen options, and says who will not get the report.
  await device.call('POST', '/records/person', { fields: { title: 'Nora Offline', active: true } });
  await chooseOption(report.getByLabel('Language'), 'Deutsch');
  await chooseOption(report.getByLabel('Format'), 'Excel (XLSX)');
  await report.getByRole('button', { name: 'Schedule report' }).click();
  const schedule = page.getByRole('dialog', { name: 'Save or schedule report' });
  await expect(schedule.getByLabel('Name')).toHaveValue('Servicebericht');
  await expect(schedule.getByLabel('Send by email')).toHaveValue('On the first of each month');
  await expect(schedule.getByLabel('File format')).toHaveValue('XLSX');
  for (const name of ['Nora Offline', 'chair@board.example']) {
    await schedule.getByLabel('Recipients').first().fill(name);
    await page.getByRole('option', { name }).click();
  }
  await schedule.getByRole('button', { name: 'Save report' }).click();
  await expect(page.getByRole('main')).toContainText('No email address is recorded for Nora Offline');
  await expect(page.getByRole('main')).toContainText('chair@board.example');

  // A target's page shows only its own verdict.
  for (const [title, target] of [
    ['Strict', '>= 5'],
    ['Lenient', '>= 1'],
  ])
    await device.call('POST', '/records/service_target', { fields: { title, target, figure: 'created' } });
  // No built-in tile has stacked bars, between whose segments the keyboard moves below.
  const { dashboards } = await device.call<{ dashboards: { key: string; tiles: object[] }[] }>('GET', '/dashboards');
  const teamLead = dashboards.find(({ key }) => key === 'team-lead');
  const stacked = teamLead?.tiles.map((tile, i) => (i === 2 ? { ...tile, by: 'team,age' } : tile));
  await device.call('PUT', '/dashboards/team-lead', { ...teamLead, tiles: stacked });
  await frame.goTo('Reports');
  await page.getByRole('link', { name: 'Service targets' }).click();
  await page.getByRole('link', { name: 'Lenient' }).click();
  await expect(page.getByRole('region', { name: 'Created' })).toBeVisible();
  await waitForContent(page);
  await expect(page.getByRole('main')).not.toContainText(/missed/i);
  await frame.goTo('Reports');

  await chooseOption(page.getByRole('combobox', { name: 'Dashboard' }), 'Team lead');
  await page.getByRole('button', { name: 'Edit dashboard' }).click();
  const tiles = page.getByRole('main').getByRole('heading', { level: 2 });
  await page.getByRole('button', { name: 'Edit tile' }).nth(2).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Target', { exact: true }).fill('5');
  await dialog.getByLabel('Tile title').fill('Ageing');
  await expect(dialog).toContainText('Target met');
  expect(await accessibilityViolations(page, false)).toEqual([]);
  await dialog.getByRole('button', { name: 'Apply' }).click();
  await expect(tiles.nth(2)).toHaveText('Ageing');
  await waitForContent(page); // tiles that are still loading move the others
  await tiles.nth(2).dragTo(tiles.first());
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await expect(page.getByText('Saved for everyone.')).toBeVisible();
  await page.reload();
  await expect(tiles.first()).toHaveText('Ageing');
  expect(await accessibilityViolations(page, false)).toEqual([]);

  await page.getByRole('button', { name: 'Wallboard' }).click();
  await expect(dialog.getByRole('region', { name: 'Ageing' })).toContainText('Target met');
  await waitForContent(page);
  await expect(dialog.getByRole('region').last()).toBeInViewport({ ratio: 1 });
  expect(await accessibilityViolations(page, false)).toEqual([]);
  await dialog.getByRole('button', { name: 'Close' }).click();

  const ageing = page.getByRole('main').getByRole('region', { name: 'Ageing' });
  const segment = ageing.getByRole('link', { name: ', 0-7: 1' });
  await expect(segment).toBeVisible();
  await ageing.getByRole('link', { name: 'No team: 1' }).press('ArrowRight');
  await expect(segment).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('region', { name: 'Underlying records' })).toContainText('Scanner jams');
  await page.keyboard.press('t');
  await expect(page.getByRole('link', { name: 'Total, 0-7: 1' })).toBeVisible();
  await page.getByRole('button', { name: 'Add to dashboard' }).click();
  await dialog.getByLabel('Dashboard name').fill('Stand-up');
  await dialog.getByRole('button', { name: 'Add tile' }).click();
  await page.getByRole('button', { name: 'Open dashboard' }).click();
  await expect(tiles).toHaveText([/^Backlog by team/]);
  await page.getByRole('link', { name: 'Backlog: 1' }).click();
  await expect(page.getByRole('region', { name: 'Underlying records' })).toContainText('Scanner jams');
  expect(await accessibilityViolations(page, false)).toEqual([]);
});
