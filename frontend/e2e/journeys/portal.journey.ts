import type { Browser, Page } from '@playwright/test';
import { accessibilityViolations } from '../support/accessibility';
import { startProvider } from '../support/provider';
import { expect, journey } from '../support/world';

async function signIn(browser: Browser, portal: string, login: string): Promise<Page> {
  const phone = await browser.newContext({ viewport: { width: 360, height: 740 }, locale: 'en-GB' });
  // The provider's own pages ask for a font.
  await phone.route(
    ({ hostname }) => hostname !== '127.0.0.1',
    (route) => route.abort(),
  );
  const page = await phone.newPage();
  await page.goto(portal);
  await page.getByRole('link', { name: 'Sign in with your work account' }).click();
  await page.locator('[name=login]').fill(login);
  await page.locator('[name=password]').fill('any');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Continue' }).click();
  await page.waitForURL(`${portal}**`);
  return page;
}

async function fits(page: Page, heading: string | RegExp): Promise<void> {
  await page.getByRole('heading', { level: 1, name: heading }).waitFor();
  await page.waitForLoadState();
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360);
  expect(await accessibilityViolations(page, true)).toEqual([]);
}

journey('on a phone, one user reports and orders, and another approves', async ({ world, browser }) => {
  const { page, frame, device } = await world.site('A', {}, (one) => one.openGateway());
  const provider = await startProvider(device.portal, 'shared with the provider');
  try {
    const { person } = await device.call<{ person: { id: string } }>('GET', '/me');
    await device.call('POST', `/records/${person.id}/changes`, {
      changes: [{ op: 'set', field: 'email', value: 'ada@n.example' }],
    });
    await device.call('POST', '/records/portal', {
      fields: {
        title: 'Northlake IT',
        house_colour: '#fc0',
        house_domains: ['n.example'],
        oidc_issuer: provider.issuer,
        client_id: 'holdfast',
      },
    });
    const team = await device.call<{ id: string }>('POST', '/records/team', { fields: { title: 'Desk' } });
    const service = await device.call<{ id: string }>('POST', '/records/service', {
      fields: {
        title: 'Accounts and passwords',
        owner: person.id,
        team: team.id,
        sla: 'standard',
        continuity_class: 'important',
      },
    });
    await device.call('POST', `/records/${service.id}/changes`, {
      changes: [{ op: 'transition', field: 'stage', to: 'live' }],
    });
    await frame.goTo('Integrations');
    await page.getByRole('link', { name: 'Northlake IT' }).click();
    await page.getByLabel('Client secret').fill('shared with the provider');
    await page.keyboard.press('Enter');
    await expect(page.getByText('A value is already stored.')).toBeVisible();
    expect(await accessibilityViolations(page, false)).toEqual([]);
    await expect((await signIn(browser, device.portal, '?ada@n.example')).getByRole('alert')).toContainText(
      'could not find an active account',
    );

    const eva = await signIn(browser, device.portal, 'eva@n.example');
    await fits(eva, 'How can we help?');
    await eva.getByRole('main').getByRole('link', { name: 'Report an issue' }).click();
    await fits(eva, 'Report an issue');
    await eva.getByLabel('Summary of the issue').fill('Scanner jams');
    await eva.reload();
    await eva
      .getByLabel('Attachments')
      .setInputFiles({ name: 'log.txt', mimeType: 'text/plain', buffer: Buffer.from('E12') });
    await eva.getByLabel('Summary of the issue').press('Enter');
    await fits(eva, 'Scanner jams');
    const file = new URL((await eva.getByRole('link', { name: 'log.txt' }).getAttribute('href')) ?? '', device.portal)
      .href;
    expect(await (await eva.request.get(file)).text()).toBe('E12');
    await eva.getByRole('link', { name: 'Status' }).click();
    await fits(eva, 'IT status');

    await eva.getByRole('link', { name: 'Catalogue' }).click();
    await eva.getByRole('link', { name: 'Request an account for a new starter' }).click();
    await eva.getByLabel('Name of the new colleague').fill('Noor');
    await eva.getByLabel('First day').fill('2040-01-02');
    await eva.getByLabel('Team').fill('Billing');
    await expect(eva.getByLabel('Last day')).toBeHidden();
    await eva.getByLabel('Employment type').selectOption('temporary');
    await expect(eva.getByLabel('Last day')).toBeVisible();
    await eva.getByRole('button', { name: 'Submit request' }).click();
    await expect(eva.getByLabel('Last day')).toHaveAccessibleDescription(/This field is required/);
    await fits(eva, /Request an account/);
    await eva.getByLabel('Last day').fill('2040-06-30');
    await eva.getByRole('button', { name: 'Submit request' }).click();
    await fits(eva, 'Account for Noor');

    const ada = await signIn(browser, device.portal, 'ada@n.example');
    expect((await ada.request.get(file)).status()).toBe(404);
    await expect(async () => {
      await ada.reload();
      await ada.getByRole('link', { name: 'Account for Noor' }).click({ timeout: 4_000 });
    }).toPass();
    await ada.getByRole('button', { name: 'Approve' }).click();
    await expect(async () => {
      await eva.reload();
      expect(await eva.getByRole('main').innerText()).toMatch(/Approved|In fulfilment/);
    }).toPass();
  } finally {
    provider.close();
  }
});
