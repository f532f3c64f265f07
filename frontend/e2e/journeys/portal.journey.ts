import { randomUUID } from 'node:crypto';
import type { Browser, Locator, Page } from '@playwright/test';
import { accessibilityViolations } from '../support/accessibility';
import type { Device } from '../support/device';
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

/** A PNG file of one pixel, in Base64. */
const picture = 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNkYPhfDwAChwGA60e6kgAAAABJRU5ErkJggg==';

/** Pastes or drops a picture on a field. */
async function givePicture(field: Locator, how: 'paste' | 'drop', name: string): Promise<void> {
  await field.evaluate(
    (target, file) => {
      const data = new DataTransfer();
      const bytes = Uint8Array.from(atob(file.picture), (character) => character.charCodeAt(0));
      data.items.add(new File([bytes], file.name, { type: 'image/png' }));
      const options = { clipboardData: data, dataTransfer: data, bubbles: true, cancelable: true };
      target.dispatchEvent(
        file.how === 'paste' ? new ClipboardEvent('paste', options) : new DragEvent('drop', options),
      );
    },
    { how, name, picture },
  );
}

async function replyWithPicture(device: Device, ticket: string, name: string): Promise<void> {
  const file = randomUUID();
  const path = `/records/${ticket}/attachments/${file}`;
  const upload = { name, size: Buffer.from(picture, 'base64').length, media: 'image/png' };
  await device.call('PUT', `${path}/upload`, upload);
  await device.call('PUT', `${path}/bytes`, { offset: 0, data: picture });
  await device.call('POST', `${path}/attach`, upload);
  await device.call('POST', `/tickets/${ticket}/reply`, { text: 'Please press this button.', files: [file] });
}

journey('on a phone, one user reports, orders and acknowledges, and another approves', async ({ world, browser }) => {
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
    const article = await device.call<{ id: string }>('POST', '/records/article', {
      fields: { title: 'Clear a scanner jam', body: 'Open the lid.', in_portal: true },
    });
    await device.call('POST', `/records/${article.id}/changes`, { changes: [{ op: 'transition', to: 'published' }] });
    const staff = await device.call<{ id: string }>('POST', '/records/person', {
      fields: { title: 'Eva Kern', email: 'eva@n.example' },
    });
    const policy = await device.call<{ id: string }>('POST', '/records/policy', {
      fields: { title: 'Clean desk', policy_text: 'Lock your screen.', must_read: [staff.id] },
    });
    await device.call('POST', `/policies/${policy.id}/versions`);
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
    await eva.getByRole('searchbox').fill('account jam');
    await eva.keyboard.press('Enter');
    await fits(eva, 'Search results');
    await expect(eva.getByRole('link', { name: 'Clear a scanner jam' })).toBeVisible();
    await expect(eva.getByRole('link', { name: 'Request an account for a new starter' })).toBeVisible();
    await eva.getByRole('link', { name: 'Report an issue' }).click();
    await eva.waitForURL(`${device.portal}report*`); // waits for the load event, by which the scripts have started
    await expect(eva.getByText('paste or drop')).toBeVisible();
    await eva.getByLabel('Summary of the issue').fill('Scanner jams');
    await eva.goto(`${device.portal}report`);
    await expect(eva.getByRole('status')).toHaveText('1 suggested article is listed below.');
    const [tab] = await Promise.all([
      eva.context().waitForEvent('page'),
      eva.getByRole('link', { name: 'Clear a scanner jam' }).click(),
    ]);
    await expect(tab.getByText('Open the lid.')).toBeVisible();
    await tab.close();
    await eva
      .getByLabel('Attach files')
      .setInputFiles({ name: 'log.txt', mimeType: 'text/plain', buffer: Buffer.from('E12') });
    await givePicture(eva.getByLabel('What is happening'), 'paste', 'pasted.png');
    await givePicture(eva.getByLabel('What is happening'), 'drop', 'mistake.png');
    await eva.getByRole('button', { name: 'Remove: mistake.png' }).click();
    await fits(eva, 'Report an issue');
    await eva.context().setOffline(true);
    await eva.getByRole('button', { name: 'Send' }).click();
    await expect(eva.getByText('Your message has not been sent.')).toBeVisible();
    await eva.context().setOffline(false);
    await eva.goto(`${device.portal}report?title=wifi`);
    await expect(eva.getByText('It has not been sent yet.')).toBeVisible();
    await expect(eva.getByRole('button', { name: 'Remove: pasted.png' })).toBeVisible();
    await eva.getByLabel('Summary of the issue').press('Enter');
    await eva.getByRole('heading', { name: 'Scanner jams' }).waitFor();
    const file = new URL((await eva.getByRole('link', { name: 'log.txt' }).getAttribute('href')) ?? '', device.portal)
      .href;
    expect(await (await eva.request.get(file)).text()).toBe('E12');
    const ticket = new URL(eva.url()).pathname.split('/').at(-1) ?? '';
    await replyWithPicture(device, ticket, 'button.png');
    const resolution = { service: service.id, resolution_code: 'solved', resolution_text: 'We replaced the roller.' };
    const resolve = async () => {
      await device.call('POST', `/records/${ticket}/changes`, {
        changes: [{ op: 'transition', to: 'resolved', with: resolution }],
      });
      await device.waitForRecord(ticket);
    };
    await resolve();
    await eva.goto(`${device.portal}tickets/INC-LYO-00001`);
    await fits(eva, 'Scanner jams');
    await expect(eva.getByRole('article').getByRole('img')).toHaveCount(2);
    for (const [sender, name] of [
      ['You', 'pasted.png'],
      ['Service desk', 'button.png'],
    ] as const) {
      const shown = eva.getByRole('article').filter({ hasText: sender }).getByRole('img', { name });
      await shown.scrollIntoViewIfNeeded();
      await expect(shown).toHaveJSProperty('naturalWidth', 1);
    }
    await eva.getByRole('button', { name: 'No, not solved' }).click();
    await eva.getByLabel('What is still not working?').fill('It jams again.');
    await eva.getByRole('button', { name: 'Reopen ticket' }).click();
    await expect(eva.getByRole('status')).toContainText('We have reopened your ticket');
    await resolve();
    await eva.reload();
    await eva.getByRole('button', { name: 'Yes, solved' }).click();
    await eva.getByRole('radio', { name: 'Very satisfied' }).check();
    await fits(eva, 'Scanner jams');
    await eva.getByRole('button', { name: 'Submit rating' }).click();
    await expect(eva.getByRole('status')).toHaveText('Thank you for your rating.');

    await eva.getByRole('link', { name: 'Home' }).click();
    await eva.getByRole('link', { name: 'Clean desk' }).click();
    await fits(eva, 'Clean desk');
    await eva.getByRole('button', { name: 'Acknowledge policy' }).click();
    await expect(eva.getByRole('status')).toContainText('We have recorded your acknowledgement');
    await eva.getByRole('link', { name: 'Status' }).click();
    await fits(eva, 'IT status');

    await eva.getByRole('link', { name: 'Catalogue' }).click();
    await fits(eva, 'Catalogue');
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
    await eva.getByRole('heading', { name: 'Account for Noor' }).waitFor();

    const ada = await signIn(browser, device.portal, 'ada@n.example');
    expect((await ada.request.get(file)).status()).toBe(404);
    await expect(async () => {
      await ada.reload();
      await ada.getByRole('link', { name: 'Account for Noor' }).click({ timeout: 4_000 });
    }).toPass();
    await fits(ada, 'Account for Noor');
    await expect(ada.getByRole('main')).toContainText(/Requested by\s*Eva Kern.*Team: Billing/s);
    await ada.getByRole('button', { name: 'Approve' }).click();
    await expect(ada.getByRole('status')).toContainText('We have recorded your approval');
    await expect(async () => {
      await eva.reload();
      expect(await eva.getByRole('main').innerText()).toMatch(/Approved|In fulfilment/);
    }).toPass();
  } finally {
    provider.close();
  }
});
