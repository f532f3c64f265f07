import { Configuration } from '../pages/configuration';
import { expect, journey } from '../support/world';

interface Kinds {
  kinds: {
    name: string;
    states: { key: string; steps: { to: string }[] }[];
    fields: { name: string; choices?: { label: string }[] }[];
  }[];
}

journey('an administrator configures the service desk without YAML, and comments are kept', async ({ world }) => {
  const a = await world.site('A', { starter: true });
  const configuration = new Configuration(a.page);
  const { form } = configuration;
  for (const title of ['Parking', 'Fax']) await a.device.call('POST', '/records/category', { fields: { title } });

  await a.page.goto(new URL('/records/category', a.page.url()).href);
  await configuration.enter('Name: Hardware', 'Devices');
  await configuration.enter('New category', 'Coffee machine');
  await form.getByRole('button', { name: 'Move to the list: Parking' }).click();
  await configuration.enter('Name: Parking', 'Car park');
  await form.getByRole('button', { name: 'Archive: Fax' }).click();
  await form
    .getByRole('group', { name: /no longer offered/ })
    .getByRole('button', { name: 'Archive' })
    .click();
  await expect(form.getByRole('region', { name: 'Imported categories' })).toHaveCount(0);
  await configuration.expectYaml(
    /- key: hardware\n +label: Devices/,
    /- key: coffee_machine\n +label: Coffee machine/,
    /- key: Parking\n +label: Car park/,
  );
  await configuration.save();

  await configuration.open('Priorities');
  await form.getByRole('combobox', { name: 'Impact: Low, Urgency: High' }).click();
  await a.page.getByRole('option', { name: 'High', exact: true }).click();
  await configuration.expectYaml(/# One row per impact[^\n]*\nmatrix:\n.*\n.*\n +- \["2", "4", "5"\]/);
  await configuration.save();

  await configuration.open('Canned responses');
  await configuration.add('Add canned response', 'Thank you');
  const text = form.getByRole('textbox', { name: 'Text' });
  await text.fill('Hello ');
  await form.getByRole('button', { name: 'Requester’s name' }).click();
  await text.press('Tab');
  await configuration.show('YAML');
  const reply = await configuration.read();
  expect(reply).toMatch(/^label: Thank you\ntext: "?Hello \{caller\}"?\n$/);
  await configuration.write(reply.replace('label: Thank you', 'label: Thanks # short'));
  await configuration.show('Form');
  await expect(form.getByRole('textbox', { name: 'Response name' })).toHaveValue('Thanks');
  await configuration.save();

  await configuration.open('Workflows', 'Incidents');
  await configuration.enter('New status', 'Waits for parts');
  await form.getByRole('button', { name: 'Waits for parts', exact: true }).waitFor();
  await form.getByRole('button', { name: 'In progress', exact: true }).click();
  await form.getByRole('combobox', { name: 'Add transition to…' }).click();
  await a.page.getByRole('option', { name: 'Waits for parts' }).click();
  await configuration.expectYaml(/from: in_progress\n +to: waits_for_parts/);
  await form.getByRole('button', { name: 'Waits for parts', exact: true }).click();
  await form.getByRole('combobox', { name: 'Add transition to…' }).click();
  await a.page.getByRole('option', { name: 'In progress' }).click();
  await configuration.expectYaml(/from: waits_for_parts\n +to: in_progress/, /^# The incident workflow/);
  await configuration.save();

  await configuration.review();
  await configuration.publish('Parts, coffee and thanks');
  await expect(configuration.outcome.filter({ hasText: /^(Published|Submitted)/ })).toBeVisible();
  await expect(async () => {
    const { kinds } = await a.device.call<Kinds>('GET', '/kinds');
    const { states = [], fields = [] } = kinds.find((kind) => kind.name === 'incident') ?? {};
    const categories = fields.find((field) => field.name === 'category')?.choices ?? [];
    expect(categories.map(({ label }) => label).slice(-2)).toEqual(['Coffee machine', 'Car park']);
    expect(states.find((state) => state.key === 'waits_for_parts')?.steps.map((step) => step.to)).toEqual([
      'in_progress',
    ]);
  }).toPass();
});

journey('text that is typed while a configuration file is being saved is kept', async ({ world }) => {
  const a = await world.site('A', { starter: true });
  const configuration = new Configuration(a.page);
  // A page that is already loaded may send its next request before a new route applies.
  await a.page.route('**/api/v1/config/file*', async (route) => {
    if (route.request().method() === 'PUT') await configuration.write(second);
    await route.continue();
  });
  await a.page.reload();
  await a.frame.goTo('Configuration');
  await configuration.openFile('roles.yaml');
  const first = `${await configuration.read()}# first\n`;
  const second = `${first}# second\n`;

  await configuration.write(first);
  await configuration.code.press('Control+s');
  await expect(a.page.getByRole('button', { name: 'Review and publish' })).toBeVisible();
  await expect(a.page.getByRole('button', { name: 'Save to draft' })).toBeEnabled();
  expect(await configuration.read()).toBe(second);

  await configuration.save();
  expect((await a.device.call<{ text: string }>('GET', '/config/file?path=roles.yaml')).text).toBe(second);
});

journey('the letterhead is entered in a form', async ({ world }) => {
  const { page, frame, device } = await world.site('A');
  await frame.goTo('Configuration');
  await page.getByRole('main').getByRole('link', { name: 'Branding' }).click();
  await page.getByRole('link', { name: /^Letterhead/ }).click();
  await page.getByRole('textbox', { name: 'Organisation name' }).fill('Harbour Logistics');
  await page.getByRole('textbox', { name: /^Address/ }).fill('Kai 3, Hamburg \n\n20457');
  await new Configuration(page).save();
  const path = 'paper/letterhead.yaml';
  const { text } = await device.call<{ text: string }>('GET', `/config/file?path=${path}`);
  const { value } = await device.call<{ value: unknown }>('POST', '/config/form', { path, text });
  expect(value).toEqual({ organisation: 'Harbour Logistics', lines: ['Kai 3, Hamburg', '20457'] });
});
