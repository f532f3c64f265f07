import { Configuration } from '../pages/configuration';
import { NewTicket } from '../pages/newTicket';
import { expect, journey } from '../support/world';

const drones = '  - key: drones\n    label: Drones and robots\n';

journey(
  'invalid configuration is rejected with its line, and valid configuration reaches the other desktop',
  async ({ world }) => {
    const { a, b } = await world.office();
    const configuration = new Configuration(a.page);
    await a.frame.goTo('Configuration');
    await configuration.open('Categories');
    await configuration.show('YAML');

    const text = await configuration.read();
    await configuration.write(text.replace('    label: Hardware', '    colour: Hardware'));
    await expect(configuration.problem('Categories', 5)).toBeVisible(); // before it is saved
    await expect(a.page.locator('.cm-lintRange-error').first()).toBeVisible();
    await configuration.save();
    await configuration.review();
    await expect(configuration.publishButton).toBeDisabled();
    await configuration.problem('Categories', 5).click();
    await expect(configuration.code).toBeFocused();
    await expect.poll(() => a.page.evaluate(() => getSelection()?.toString())).toBe('  - key: hardware');
    await a.page.keyboard.press('Tab');
    expect(await configuration.read()).toContain('\n    - key: hardware');
    await a.page.keyboard.press('Escape');
    await a.page.keyboard.press('Tab');
    await expect(configuration.code).not.toBeFocused();

    await configuration.edit(() => text.replace('categories:\n', `categories:\n${drones}`));
    await expect(a.page.getByRole('button', { name: /^Go to Categories/ })).toHaveCount(0);
    await configuration.review();
    await configuration.publish('Offer drones as a category');
    await expect(configuration.outcome.filter({ hasText: /^(Published|Submitted)/ })).toBeVisible();

    const form = new NewTicket(b.page);
    await form.open();
    await expect(async () => {
      await form.field('Category').fill('Drones');
      await expect(b.page.getByRole('option', { name: 'Drones and robots' })).toBeVisible({ timeout: 4_000 });
    }).toPass({ timeout: 20_000 });
  },
);

journey('a module is switched off from its form, in one step', async ({ world }) => {
  const { page, frame } = await world.site('A');
  const problems = frame.sidebar.getByRole('link', { name: 'Problems' });
  await frame.goTo('Modules');
  await expect(problems).toBeVisible();
  await page.getByRole('checkbox', { name: 'Problems' }).click();
  await expect(page.getByRole('region', { name: 'What changes' })).toContainText('Switched off: Problems.');
  await page.getByRole('button', { name: 'Publish now' }).click();
  await expect(problems).toHaveCount(0);
  await page.getByRole('main').getByRole('link', { name: 'History' }).click();
  await expect(page.getByRole('main')).toContainText('Modules: Switched off: Problems.');
});
