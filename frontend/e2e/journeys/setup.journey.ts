import type { Locator } from '@playwright/test';
import { NewTicket } from '../pages/newTicket';
import { accessibilityViolations } from '../support/accessibility';
import { dragFiles } from '../support/drop';
import { navigateInApp } from '../support/tour';
import { expect, journey } from '../support/world';

/** Drops a picture that is 40 pixels wide on a text area. */
async function dropPicture(field: Locator, name: string): Promise<void> {
  await field.evaluate(async (element, fileName) => {
    const canvas = new OffscreenCanvas(40, 30);
    canvas.getContext('2d')?.fillRect(0, 0, 40, 30);
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([await canvas.convertToBlob()], fileName, { type: 'image/png' }));
    element.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  }, name);
}

journey('a new site follows its checklist, and orders a starter service with a picture', async ({ world }) => {
  const { page, device } = await world.site('A', { starter: true });
  const reminder = page.getByRole('region', { name: 'Set up your site' });
  await expect(reminder).toContainText('1 of 11 steps done');
  await reminder.getByRole('link', { name: 'Continue setup' }).click();
  await page.getByRole('button', { name: 'Keep these settings' }).first().click();
  await page.getByRole('listitem', { name: 'Connect the support mailbox' }).getByRole('button').click();
  expect(await accessibilityViolations(page, false)).toEqual([]);

  await page.getByRole('link', { name: 'Add a person' }).click();
  await page.getByRole('textbox', { name: 'Name' }).fill('Eva Kern');
  const email = page.getByRole('textbox', { name: 'Email' });
  await email.fill('eva@northlake');
  await email.press('Control+Enter');
  await expect(page.getByText('The domain after the @ sign is incomplete.')).toBeVisible();
  await email.fill(' Eva Kern <eva@northlake.example> ');
  await email.press('Control+Enter');
  await expect(page.getByRole('button', { name: 'Edit: Email eva@northlake.example', exact: true })).toBeVisible();
  await page.getByRole('link', { name: /^My work/ }).click();
  await expect(reminder).toContainText('3 of 11 steps done. Next: Put agents');
  await reminder.getByRole('button', { name: 'Hide checklist' }).click();
  await expect(reminder).toHaveCount(0);

  const form = new NewTicket(page);
  await form.open();
  await page.getByRole('radiogroup', { name: 'Type' }).getByText('Request').click();
  await page.getByRole('heading', { level: 1, name: 'New request' }).waitFor();
  await page.locator('[data-field=title]').fill('Laptop for the trade fair');
  const description = page.getByRole('textbox', { name: 'Description' });
  await description.fill('Like this one:');
  await dropPicture(description, 'model.png');
  await expect(page.getByRole('list', { name: 'Pictures in the text' })).toContainText('model.png');
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: 'offer.txt', mimeType: 'text/plain', buffer: Buffer.from('900') });
  await form.field('Service').fill('Computers');
  await page.getByRole('option', { name: /^Computers/ }).click();
  await page.getByRole('link', { name: 'Request a laptop' }).click();
  await page.getByRole('radio', { name: 'First laptop' }).check();
  await page.getByRole('radio', { name: 'Standard laptop' }).check();
  await expect.poll(async () => JSON.stringify(await device.call('GET', '/drafts'))).toContain('"model":"standard"');
  await page.reload();
  await expect(page.getByRole('combobox', { name: 'Channel' })).toHaveValue('Phone');
  await page.getByRole('combobox', { name: 'Requested for' }).fill('Sami Aalto');
  await page.getByRole('option', { name: /Sami Aalto/ }).click();
  await page.getByRole('textbox', { name: /phone/i }).fill('030 1234');
  await page.getByRole('button', { name: 'Submit request' }).click();

  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Laptop for the trade fair');
  await expect(page.getByRole('button', { name: /Channel/ })).toContainText('Phone');
  await expect(page.getByRole('region', { name: 'Contact details' })).toContainText('030 1234');
  const saved = page.getByRole('region', { name: 'Description' });
  await expect(saved).toContainText(/Like this one:.*Standard laptop/s);
  await expect(saved.getByRole('img', { name: 'model.png' })).toHaveJSProperty('naturalWidth', 40);
  await expect(page.getByRole('region', { name: 'Attachments' })).toContainText('offer.txt');

  await saved.getByRole('button', { name: 'Edit: Description' }).click();
  await dropPicture(description, 'stand.png');
  for (const name of ['model.png', 'stand.png'])
    await expect(description.getByRole('img', { name })).toHaveJSProperty('naturalWidth', 40);
  await dragFiles(description, 'drop', { 'sizes.txt': '14 inches' });
  await expect(page.getByRole('region', { name: 'Attachments' })).toContainText('sizes.txt');
  await expect(description).not.toContainText('14 inches');
  await saved.getByRole('button', { name: 'Save' }).click();
  await expect(description).toBeHidden();
  await expect(saved.getByRole('img', { name: 'stand.png' })).toHaveJSProperty('naturalWidth', 40);
  await expect.poll(async () => JSON.stringify(await device.call('GET', '/drafts'))).not.toContain('"file/');

  await page.getByRole('textbox', { name: 'Write to the requester…' }).fill('Ordered.');
  await expect(page.getByRole('button', { name: /^Send .* with this reply$/ })).toHaveText([
    '+ offer.txt',
    '+ sizes.txt',
  ]);

  await navigateInApp(page, '/import');
  await dragFiles(page.getByText('No file chosen'), 'drop', { 'people.csv': 'Name\nIda Berg' });
  await expect(page.getByText(/^people\.csv · /)).toBeVisible();
});
