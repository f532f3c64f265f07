import { Configuration } from '../pages/configuration';
import { accessibilityViolations } from '../support/accessibility';
import { expect, journey } from '../support/world';

journey('a request form is built beside its preview, and its service offers it', async ({ world }) => {
  const { page, frame } = await world.site('A', { starter: true });
  const configuration = new Configuration(page);
  const { form } = configuration;
  const preview = page.getByRole('region', { name: 'Preview' });
  const choose = async (name: string, option: string) => {
    await form.getByRole('combobox', { name }).click();
    await page.getByRole('option', { name: option, exact: true }).click();
  };
  await frame.goTo('Configuration');
  await configuration.open('Request forms');
  await page.getByRole('button', { name: 'Delete: Request a laptop' }).click();
  await page
    .getByRole('group', { name: /stays active/ })
    .getByRole('button', { name: 'Delete' })
    .click();
  await expect(page.getByRole('link', { name: 'Request a laptop' })).toHaveCount(0);

  await configuration.add('Add request form', 'Order a headset');
  await expect(form.getByText('Nobody can use this form until you choose a service.')).toBeVisible();
  await choose('Offered by these services', 'Computers');
  await page.keyboard.press('Escape');
  await configuration.enter('New question', 'Model');
  await choose('Answer type', 'Single choice');
  for (const option of ['Wired', 'Wireless']) {
    await configuration.enter('New option', option);
    await preview.getByRole('radio', { name: option }).waitFor();
  }
  await configuration.enter('One-off price: Wireless', '120.50');
  await configuration.enter('New question', 'Reason');
  await form.getByRole('group', { name: 'Reason' }).getByRole('checkbox', { name: 'Required' }).click();
  await choose('Add condition…', 'Model');
  await choose('Answers to Model', 'Wireless');
  await page.keyboard.press('Escape');
  await configuration.expectYaml(/required: true\n +when:\n +model: \[wireless\]/);

  await preview.getByRole('radio', { name: 'Wired' }).check();
  await expect(preview.getByRole('textbox', { name: 'Reason' })).toHaveCount(0);
  await preview.getByRole('radio', { name: 'Wireless' }).check();
  await expect(preview.getByRole('textbox', { name: 'Reason' })).toBeVisible();
  await expect(preview.getByRole('status')).toContainText('120.50');
  expect(await accessibilityViolations(page, true)).toEqual([]);
  await form.getByRole('button', { name: 'Move Reason up' }).click();
  await expect(page.getByText('“Reason” depends on “Model”, so it must stay below it.')).toBeVisible();
  await configuration.save();
  await configuration.review();
  await configuration.publish('Offer headsets');
  await expect(configuration.outcome.filter({ hasText: /^Published/ })).toBeVisible();

  await configuration.open('Request forms', 'Order a headset');
  await form.getByRole('link', { name: 'Open service' }).click();
  await page.getByRole('link', { name: 'Order a headset' }).click();
  await page.getByRole('radio', { name: 'Wireless' }).check();
  await expect(page.getByRole('textbox', { name: 'Reason' })).toBeVisible();
  await expect(page.getByRole('status').filter({ hasText: 'Total cost' })).toContainText('120.50');
});
