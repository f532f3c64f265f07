import { Configuration } from '../pages/configuration';
import { startSmtpStandIn } from '../support/smtpStandIn';
import { expect, journey } from '../support/world';

const svg =
  '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 40 10"><rect width="40" height="10" fill="#005a9c"/></svg>';

journey('an administrator brands the emails, rewords one and sends a test', async ({ world }) => {
  const { device, frame, page } = await world.site('A');
  const smtp = await startSmtpStandIn('235 Accepted');
  const fields = { title: 'Northlake IT', email: 'help@northlake.example', smtp_server: smtp.address };
  const mailbox = await device.call<{ id: string }>('POST', '/records/mailbox', { fields });
  await device.call('POST', `/connections/${mailbox.id}/secret`, { secret: 'secret' });
  const configuration = new Configuration(page);
  const preview = page.getByTitle('Example email').contentFrame();
  await frame.goTo('Configuration');

  await configuration.open('Branding');
  const logoFile = page.getByLabel('Logo file');
  await logoFile.setInputFiles({ name: 'logo.eps', mimeType: 'image/x-eps', buffer: Buffer.from('%!PS') });
  await expect(page.getByRole('alert')).toContainText('cannot be read as a picture');
  await logoFile.setInputFiles({ name: 'logo.svg', mimeType: 'image/svg+xml', buffer: Buffer.from(svg) });
  await page.getByRole('textbox', { name: 'Organisation name' }).fill('Northlake');
  await expect(preview.getByRole('img', { name: 'Northlake' })).toHaveAttribute('width', '240');
  await configuration.save();

  await configuration.open('Email templates');
  const text = page.getByRole('textbox', { name: 'Text', exact: true });
  await expect(text).toHaveText(/^Hello \{name\},/);
  await expect(preview.getByRole('img', { name: 'Northlake' })).toBeVisible();
  await text.fill('Hello {nmae}');
  await expect(page.getByText('{nmae} is not recognised')).toBeVisible();
  await expect(page.getByText('This is the built-in text')).toBeHidden();
  await text.fill('We are looking into ');
  await page.getByRole('button', { name: 'Number', exact: true }).click();
  await expect(preview.getByRole('paragraph').first()).toHaveText('We are looking into INC-HQ-00042');
  await page.getByRole('textbox', { name: 'Send to' }).fill('ada@northlake.example');
  await page.getByRole('button', { name: 'Send test email' }).click();
  await expect(page.getByText('The mail server has accepted the test email')).toBeVisible();
  expect(smtp.mails.join()).toContain('We are looking into INC-HQ-00042');
  await configuration.save();
  await configuration.review();
  await expect(page.getByText(/\(picture, \d+ kB\)/)).toBeVisible();
  await configuration.publish('Brand the emails');
  await expect
    .poll(async () => {
      const example = { template: 'receipt', language: 'en' };
      return (await device.call<{ html: string }>('POST', '/mail/preview', example)).html;
    })
    .toMatch(/alt="Northlake[^]*We are looking into/);
  smtp.close();
});
