import { Configuration } from '../pages/configuration';
import { expect, journey } from '../support/world';

journey('a rule is created in a form, tested on past tickets and applied to the next one', async ({ world }) => {
  const { device, page, frame } = await world.site('A');
  const me = await device.call<{ person: { id: string } }>('GET', '/me');
  const report = (title: string) =>
    device.call<{ id: string }>('POST', '/records/incident', {
      fields: { title, caller: me.person.id, channel: 'phone' },
    });
  await report('Printer smells of smoke');
  const configuration = new Configuration(page);
  await frame.goTo('Configuration');
  await configuration.open('Automation rules');
  await configuration.add('Add rule', 'Printers are tagged');
  const { form } = configuration;
  await form.getByRole('combobox', { name: 'Trigger' }).fill('is creat');
  await page.getByRole('option', { name: 'Record is created' }).waitFor();
  await page.keyboard.press('Enter');
  await page.keyboard.press('Escape');
  const conditions = form.getByRole('region', { name: 'Conditions', exact: true });
  await conditions.getByRole('combobox', { name: 'Add a field…' }).click();
  await page.getByRole('option', { name: 'Title', exact: true }).click();
  await page.getByRole('button', { name: 'Save to draft' }).click();
  await expect(conditions.getByRole('combobox', { name: 'Title' }), 'a condition needs a value').toBeFocused();
  await conditions.getByRole('combobox', { name: 'Title' }).fill('printer');
  await page.keyboard.press('Enter');
  const action = form.getByRole('region', { name: 'Actions' });
  await action.getByRole('combobox', { name: 'Tags' }).fill('printer');
  await page.keyboard.press('Enter');
  await action.getByRole('textbox', { name: 'Reply to requester' }).fill('We look after “{title}”.');
  await page.keyboard.press('Tab');
  await configuration.expectYaml(/We look after/);
  await form.getByRole('button', { name: 'Test on past tickets' }).click();
  await expect(form.getByRole('link', { name: /smells of smoke/ })).toBeVisible();
  await configuration.save();
  await configuration.open('Recurring tickets');
  await configuration.add('Add recurring ticket', 'Tapes');
  await configuration.show('YAML');
  await configuration.edit(
    () =>
      'label: Tapes\nevery: week\ndays: [monday]\nat: "08:00"\ncalendar: office\nfields: {title: Change the tapes}\n',
  );
  await configuration.show('Form');
  await expect(form.getByRole('region', { name: 'Next occurrences' }).getByRole('listitem')).toHaveCount(10);
  await configuration.review();
  await configuration.publish('Printers and tapes');
  await expect(configuration.outcome.filter({ hasText: /^(Published|Submitted)/ })).toBeVisible();

  const { id } = await report('Printer jams');
  await page.goto(new URL(`/tickets/${id}`, page.url()).href);
  await expect(page.getByText('We look after “Printer jams”.')).toBeVisible();
  await page.getByRole('tab', { name: 'History' }).click();
  await expect(page.getByText('Printers are tagged.')).toBeVisible();
});
