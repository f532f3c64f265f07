import { expect, journey } from '../support/world';

journey('the states, transitions and choices of the starter pack are shown in German', async ({ world }) => {
  const { device } = await world.site('A', { starter: true });
  const { id } = await device.incident({ title: 'Monitor', impact: '2', urgency: '2', category: 'hardware' });
  const { page } = await world.open(device, { locale: 'de-DE' });
  await page.goto(new URL('/tickets?view=all', page.url()).href);
  const row = page.getByRole('row').filter({ hasText: 'Monitor' });
  await expect(row).toContainText('Neu');
  await expect(row).toContainText('Mittel');
  await page.setViewportSize({ width: 1280, height: 800 });
  await row.getByRole('checkbox').check();
  const bulkBar = page.getByRole('toolbar', { name: 'Aktionen' });
  await expect(bulkBar.getByRole('button', { name: 'Lösen…' })).toBeVisible();
  expect((await bulkBar.boundingBox())?.height).toBeLessThan(45);
  await bulkBar.getByRole('button', { name: 'Auswahl aufheben' }).click();
  await page.getByRole('button', { name: 'Status', exact: true }).click();
  await expect(page.getByRole('checkbox', { name: 'Neu' })).toBeVisible();
  await page.keyboard.press('Escape');

  await page.goto(new URL(`/tickets/${id}`, page.url()).href);
  const properties = page.getByRole('complementary', { name: 'Eigenschaften' });
  await expect(properties.getByTitle('Auswirkung Mittel, Dringlichkeit Mittel.')).toHaveText('Mittel');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/Monitor/); // what people type stays as it is
  await page.getByRole('button', { name: 'Status ändern: Neu' }).press('Enter');
  await page.getByRole('menuitem', { name: 'Zurückstellen' }).press('Enter');
  const form = page.getByRole('dialog', { name: /Zurückstellen/ });
  await expect(form).toBeVisible();
});
