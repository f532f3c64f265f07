import { Configuration } from '../pages/configuration';
import { expect, journey } from '../support/world';

journey('an administrator builds a role in the matrix and checks what a person can do', async ({ world }) => {
  const a = await world.site('A', { starter: true });
  const configuration = new Configuration(a.page);
  const box = (name: string) => a.page.getByRole('checkbox', { name, exact: true });
  const create = async (kind: string, fields: object) =>
    (await a.device.call<{ id: string }>('POST', `/records/${kind}`, { fields })).id;
  await a.frame.goTo('Configuration');
  await configuration.open('Roles');
  await expect(box('The implementer of a change is not its only approver')).toBeChecked();
  await box('Nobody approves or records their own access grant').click();
  await expect(box('Nobody approves or records their own access grant')).not.toBeChecked();

  await a.page.getByRole('button', { name: 'Add role' }).click();
  await a.page.getByRole('dialog').getByRole('textbox', { name: 'Name' }).fill('Problem analyst');
  await a.page.getByRole('button', { name: 'Save role' }).click();
  await expect(a.page.getByRole('dialog')).toHaveCount(0);
  await a.page.getByRole('button', { name: 'Problems', exact: true }).click();
  await expect(a.page.getByRole('rowheader', { name: /^edit problems/ })).toContainText(
    'inherited from “edit tickets”',
  );
  await box('Problem analyst: edit problems').click();
  await expect(box('Problem analyst: edit problems')).toBeChecked();
  await expect(a.page.getByRole('rowheader', { name: /^edit problems/ })).not.toContainText('inherited from');
  await expect(box('Technician: Problems')).toBeChecked(); // what it had inherited stays
  await box('Finance: Tickets').click();
  await expect(a.page.getByText(/inherited permissions of this role have changed too/)).toBeVisible();
  await configuration.review();
  await configuration.publish('Add problem analysts');
  await expect(configuration.outcome.filter({ hasText: /^(Published|Submitted)/ })).toBeVisible();

  const eva = await create('person', { title: 'Eva Kern', team: await create('team', { title: 'Analysts' }) });
  await a.page.goto(new URL(`/people/person/${eva}`, a.page.url()).href);
  await box('Problem analyst').click();
  const access = a.page.getByRole('region', { name: 'What this person can see and do' });
  await expect(access).toContainText('Problem analyst assigned manually');
  await expect(access).toContainText('Analysts primary team');
  await access.getByText(/^1 of \d+ permissions$/).click();
  await expect(access).toContainText('May edit problems Problem analyst');
  await expect(access).toContainText('May not edit tickets');
});
