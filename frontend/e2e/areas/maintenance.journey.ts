import { expect, journey } from '../support/world';

journey(
  'a plan that starts in the past fills the overdue report, and its asset shows one reading',
  async ({ world }) => {
    const { device, page } = await world.site('A');
    const create = async (kind: string, fields: object) =>
      (await device.call<{ id: string }>('POST', `/records/${kind}`, { fields })).id;
    const visit = (path: string) => page.goto(new URL(path, page.url()).href);
    const asset = await create('asset', { name: 'Generator', class: 'ups', asset_tag: 'GEN-1', location: 'Basement' });
    const plan = await create('maintenance_plan', {
      title: 'Service',
      class: 'ups',
      repeat_interval: 1,
      meter_interval: 500,
      first_due_on: new Date(Date.now() - 10 * 86_400_000).toISOString().slice(0, 10),
    });
    await visit(`/maintenance-plans/${plan}`);
    await expect(page.getByText('Activating the plan creates inspections that have been overdue since')).toBeVisible();

    await page.getByRole('button', { name: 'Add item' }).click();
    await page.getByRole('dialog').getByLabel('Title').fill('Load');
    await page.getByRole('combobox', { name: 'Item type' }).click();
    await page.getByRole('option', { name: 'Reading' }).click();
    await page.getByLabel('Lower limit').fill('30');
    await page.getByLabel('Upper limit').fill('10');
    await page.getByRole('button', { name: 'Create', exact: true }).click();
    await expect(page.getByText('The lower limit is above the upper limit')).toBeVisible();
    await expect(page.getByRole('button', { name: 'Create', exact: true })).toBeFocused();
    expect(world.takeComplaints()).toEqual([expect.stringContaining('422')]);
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toBeHidden();
    await page.getByRole('button', { name: 'Activate plan' }).click();

    await page.getByRole('link', { name: '1 overdue' }).click();
    const row = page.getByRole('row', { name: 'Service: Generator' });
    await expect(row).toContainText(/GEN-1.*Basement.*(9|10|11) days/);
    await expect(row.getByLabel('Overdue')).toBeVisible();
    await expect(page.getByRole('columnheader', { name: 'Inspected at' })).toBeHidden();
    await expect(page.getByRole('main').getByRole('link', { name: 'Overdue', exact: true })).toBeHidden();

    await visit(`/assets/${asset}`);
    await page.getByRole('button', { name: 'More actions' }).click();
    await page.getByRole('menuitem', { name: 'Archive' }).click();
    await expect(page.getByText('Scheduled inspections are cancelled')).toBeVisible();

    await page.keyboard.press('Escape');

    const { records } = await device.call<{ records: { id: string }[] }>(
      'GET',
      '/records?kind=inspection&view=overdue',
    );
    await device.call('POST', `/inspections/${records[0]?.id ?? ''}/results`, {
      id: crypto.randomUUID(),
      answers: { meter: { value: '12350' }, check: { value: 'fail' } },
    });
    await expect(page.locator('[data-field="meter_reading"]')).toContainText(/12,?350/);
  },
);
