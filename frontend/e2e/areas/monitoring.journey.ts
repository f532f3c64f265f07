import { accessibilityViolations } from '../support/accessibility';
import { expect, journey } from '../support/world';

journey('a failed check links to its incident, and an alert source gets a token', async ({ world }) => {
  const { page, frame } = await world.site('A');
  await frame.goTo('Monitoring');
  await page.getByRole('link', { name: 'Checks' }).click();
  await page.getByRole('link', { name: 'New check' }).click();
  await page.getByRole('textbox', { name: 'Title' }).fill('Own API');
  // Without a token it is refused.
  await page.getByRole('textbox', { name: 'Address to check' }).fill(new URL('/api/v1/me', page.url()).href);
  await page.getByLabel('Failures before alerting').fill('1');
  await page.keyboard.press('Control+Enter');
  await expect(page.getByRole('region', { name: 'Check results' })).toContainText(
    'The server responded with status 401.',
  );
  expect(await accessibilityViolations(page, false)).toEqual([]);

  await frame.goTo('Tickets');
  await page.getByRole('link', { name: 'Own API: The server responded with status 401.' }).click();
  await expect(page.getByRole('region', { name: 'Alerts' })).toContainText('1 firing, 0 cleared');
  await page.getByRole('link', { name: 'Show all alerts' }).click();
  await page.getByRole('link', { name: 'Alert sources' }).click();
  await page.getByRole('button', { name: 'New alert source' }).first().click();
  await page.getByRole('textbox', { name: 'Title' }).fill('Prometheus');
  await page.keyboard.press('Control+Enter');
  await page.getByRole('button', { name: 'Generate token' }).click();
  await expect(page.getByRole('status', { name: 'Token' })).toContainText('HA1-');
  await page.reload();
  await expect(page.getByRole('button', { name: 'Generate new token' })).toBeVisible();
});
