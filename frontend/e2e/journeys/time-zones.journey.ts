import { FirstRun } from '../pages/firstRun';
import { expect, journey } from '../support/world';

journey('a site in Auckland shows its own days and times on a computer in Los Angeles', async ({ world }) => {
  const first = await world.fresh('First', { TZ: 'America/Los_Angeles' });
  const { device } = first;
  const firstRun = new FirstRun(first.page);
  await firstRun.startSite({ name: 'Auckland office', code: 'AKL', person: 'Ada Lovelace', zone: 'Pacific/Auckland' });
  await firstRun.goOn();
  const laptop = await device.call<{ id: string }>('POST', '/records/asset', {
    fields: { name: 'nb-1', class: 'laptop', purchased_at: '2026-03-09T23:00:00Z' }, // midnight in Berlin
  });
  const change = await device.call<{ id: string }>('POST', '/records/change', {
    fields: { title: 'Replace the switch', type: 'normal', start: '2027-03-09T20:00:00Z', end: '2027-03-09T21:00:00Z' },
  });

  const { page } = await world.open(device, { timezoneId: 'America/Los_Angeles' });
  await expect(page.getByRole('banner').getByText('Times in Pacific/Auckland')).toBeVisible();
  const { origin } = new URL(page.url());
  await page.goto(`${origin}/changes/${change.id}`);
  await expect(page.getByText('10/03/2027, 09:00').first()).toBeVisible();

  await page.goto(`${origin}/assets/${laptop.id}`);
  const purchase = page.getByRole('button', { name: 'Edit: Purchase date' });
  await expect(purchase).toHaveText('10/03/2026');
  await purchase.click();
  await page.getByLabel('Purchase date', { exact: true }).fill('2026-03-12');
  await page.keyboard.press('Enter');
  await expect(purchase).toHaveText('12/03/2026');
  const bought = () =>
    device.call<{ total: number }>('GET', '/records?kind=asset&filter=purchased_at:2026-03-12&zone=UTC');
  await expect.poll(async () => (await bought()).total).toBe(1);
});
