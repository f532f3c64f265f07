import { Configuration } from '../pages/configuration';
import { accessibilityViolations } from '../support/accessibility';
import { expect, journey } from '../support/world';

journey('an administrator restricts a record type, a form and a category without YAML', async ({ world }) => {
  const { device, frame, page } = await world.site('A', { starter: true });
  const { person } = await device.call<{ person: { id: string } }>('GET', '/me');
  await device.call('POST', '/records/team', { fields: { title: 'HR', members: [person.id] } });
  const configuration = new Configuration(page);
  const choose = async (label: string, option: string) => {
    await page.getByRole('combobox', { name: label }).click();
    await page.getByRole('option', { name: option, exact: true }).click();
  };
  await frame.goTo('Configuration');
  await configuration.open('Default restrictions');
  await choose('Add record type', 'Budgets');
  await choose('Team for Budgets', 'HR');
  await configuration.expectYaml(/kind: budget/);
  await page.getByRole('button', { name: 'Remove Budgets' }).click();
  await configuration.expectYaml(/^(?![^]*budget)/);
  await choose('Add record type', 'Data breaches');
  await choose('Team for Data breaches', 'HR');
  await choose('Add request form', 'Request a laptop');
  await choose('Team for Request a laptop', 'HR');
  const addCategory = page.getByRole('combobox', { name: 'Add category' });
  await addCategory.fill('secur');
  await page.getByRole('option', { name: 'Security', exact: true }).waitFor();
  await addCategory.press('Enter');
  await expect(page.getByText('This restriction needs a team.')).toHaveCount(1);
  await expect(addCategory).toBeFocused();
  await page.getByRole('button', { name: 'Save to draft' }).click();
  const missingTeam = page.getByRole('combobox', { name: 'Team for Security' });
  await expect(missingTeam).toBeFocused();
  await missingTeam.fill('hr');
  await page.getByRole('heading', { level: 1 }).click(); // Leaving the field chooses the match.
  await configuration.expectYaml(/kind: data_breach[^]*form: laptop[^]*category: security/);
  expect(await accessibilityViolations(page, true)).toEqual([]);
  await configuration.save();
  await configuration.review();
  await configuration.publish('Restrict to HR');
  await expect
    .poll(() => device.call('GET', '/restriction?kind=incident&category=security'))
    .toMatchObject({ default: { title: 'HR' } });
});
