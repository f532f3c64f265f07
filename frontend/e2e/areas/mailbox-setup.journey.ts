import { accessibilityViolations } from '../support/accessibility';
import { startSmtpStandIn } from '../support/smtpStandIn';
import { expect, journey } from '../support/world';

journey('the guided mailbox setup explains a refusal, and passes once a relay sends', async ({ world }) => {
  const exchange = await startSmtpStandIn(
    '535 5.7.139 Authentication unsuccessful, SmtpClientAuthentication is disabled for the Tenant.',
  );
  const relay = await startSmtpStandIn('235 2.7.0 Authentication successful');
  const { page } = await world.site('A');
  await page.goto(new URL('/connections/mailboxes/new', page.url()).href);
  await expect(page.getByRole('radio', { name: 'Microsoft 365 through Graph' })).toBeChecked();
  await page.getByRole('radio', { name: 'Any IMAP and SMTP server' }).check();
  await page.getByRole('button', { name: 'Continue' }).click();

  await page.getByRole('textbox', { name: 'Title' }).fill('IT Service Desk');
  await page.getByRole('textbox', { name: /^Email/ }).fill('help@northlake.example');
  await page.getByRole('textbox', { name: 'SMTP server' }).fill(exchange.address);
  await page.getByLabel(/^Password/).fill('correct-horse');
  await page.getByRole('textbox', { name: 'Send a test email to' }).fill('ada@northlake.example');
  await page.getByRole('button', { name: 'Save and test' }).click();
  const steps = page.getByRole('list', { name: 'Outbound' }).getByRole('listitem');
  await expect(steps).toContainText([
    /Passed/,
    /not encrypted/,
    /Failed.*not a wrong password.*535 5\.7\.139/,
    /Skipped/,
  ]);
  expect(await accessibilityViolations(page, false)).toEqual([]);

  await page.getByRole('button', { name: 'Edit settings' }).click();
  await expect(page.getByRole('textbox', { name: 'SMTP server' })).toHaveValue(exchange.address);
  await expect(page.getByLabel(/^Password/)).toHaveValue('correct-horse');
  await page.getByRole('checkbox', { name: 'Send through a separate SMTP relay' }).check();
  await page.getByRole('textbox', { name: 'SMTP relay' }).fill(relay.address);
  await page.getByRole('textbox', { name: 'Relay user name' }).fill('holdfast');
  await page.getByLabel('Relay password').fill('battery-staple');
  expect(await accessibilityViolations(page, false)).toEqual([]);
  await page.getByRole('button', { name: 'Save and test' }).click();
  await expect(steps.last()).toContainText('The server accepted an email to ada@northlake.example');
  expect(relay.mails).toEqual([expect.stringContaining('Subject: Test email from Holdfast')]);

  await page.getByRole('button', { name: 'Activate mailbox' }).click();
  await expect(page.getByRole('region', { name: 'Status' })).toContainText('Outbound: Working');
  await expect(page.getByRole('region', { name: 'Connection test' })).toContainText('The test passed');
  exchange.close();
  relay.close();
});
