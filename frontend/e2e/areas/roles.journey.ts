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
  await a.page.getByRole('dialog').getByRole('textbox', { name: 'Name' }).fill('Outage analyst');
  await a.page.getByRole('button', { name: 'Save role' }).click();
  await expect(a.page.getByRole('dialog')).toHaveCount(0);
  await box('Finance: Tickets').click();
  await expect(a.page.getByText(/inherited permissions of this role have changed too/)).toBeVisible();
  await a.page.getByRole('button', { name: 'Outages', exact: true }).click();
  await expect(a.page.getByRole('rowheader', { name: /^edit outages/ })).toContainText('inherited from “edit tickets”');
  await box('Outage analyst: edit outages').click();
  await expect(box('Outage analyst: edit outages')).toBeChecked();
  await expect(a.page.getByRole('rowheader', { name: /^edit outages/ })).not.toContainText('inherited from');
  await expect(box('Technician: Outages')).toBeChecked(); // what it had inherited stays
  await configuration.review();
  await configuration.publish('Add outage analysts');
  await expect(configuration.outcome.filter({ hasText: /^(Published|Submitted)/ })).toBeVisible();

  const eva = await create('person', { title: 'Eva Kern', team: await create('team', { title: 'Analysts' }) });
  await a.page.goto(new URL(`/people/person/${eva}`, a.page.url()).href);
  await box('Outage analyst').click();
  const access = a.page.getByRole('region', { name: 'What this person can see and do' });
  await expect(access).toContainText('Outage analyst assigned manually');
  await expect(access).toContainText('Analysts primary team');
  await access.getByText(/^1 of \d+ permissions$/).click();
  await expect(access).toContainText('May edit outages Outage analyst');
  await expect(access).toContainText('May not edit tickets');
});
