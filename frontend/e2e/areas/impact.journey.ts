import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { expect, journey } from '../support/world';

interface Created {
  id: string;
}

const open = (page: Page, path: string) => page.goto(new URL(path, page.url()).href);

journey(
  'the impact of a failed rack is shown as a graph and a list, and its ticket gets the affected services',
  async ({ world }) => {
    const { page, device } = await world.site('A', { starter: true, sample: true });
    const found = await device.call<{ records: Created[] }>('GET', '/records?kind=asset&q=lyo-rack-01');
    const rack = found.records[0]?.id ?? '';

    await open(page, `/assets/${rack}`);
    const around = page.getByRole('region', { name: 'Dependencies', exact: true });
    await expect(around.getByRole('group', { name: 'Depends on' })).toContainText('lyo-ups-01');
    await expect(around.getByRole('group', { name: 'Required by' })).toContainText('File storage');
    await around.getByRole('link', { name: 'Dependency map' }).click();

    const picture = page.getByRole('group', { name: /Dependency map: lyo-rack-01/ });
    await expect(picture.getByRole('link', { name: /lyo-vm-mail/ })).toBeVisible();
    await expect(picture.getByRole('link', { name: /VPN drops every hour/ })).toBeVisible();
    const saving = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Save image' }).click();
    const drawn = await readFile(await (await saving).path(), 'utf8');
    expect(drawn).toContain('lyo-vm-mail');
    expect(drawn).not.toContain('var(');

    await page.getByText('List', { exact: true }).click();
    const list = page.getByRole('list', { name: /Dependency map: lyo-rack-01/ });
    await expect(list.getByRole('link', { name: 'lyo-vm-mail', exact: true })).toBeVisible();
    await expect(list.getByText('see above').first()).toBeVisible();
    await page.getByRole('radiogroup', { name: 'Direction' }).getByText('Depends on', { exact: true }).click();
    await expect(page.getByRole('link', { name: 'lyo-ups-01', exact: true })).toBeVisible();

    const ticket = await device.incident({ title: 'The rack is dark' });
    await device.call('POST', `/records/${ticket.id}/links`, { as: 'relates_to', to: rack });
    await open(page, `/tickets/${ticket.id}`);
    const affected = page.getByRole('region', { name: 'Affected services' });
    await expect(affected.getByText('Site network and connectivity')).toBeVisible();
    await page.keyboard.press('i');
    await expect(page.getByRole('list', { name: 'affects' })).toContainText('File storage');
    await expect(affected).toBeHidden();

    await page
      .getByRole('list', { name: 'affects' })
      .getByRole('link', { name: /File storage/ })
      .click();
    const service = page.getByRole('region', { name: 'Dependencies', exact: true });
    await expect(service.getByRole('group', { name: 'Depends on' })).toContainText('lyo-vm-files');
    await expect(page.getByRole('region', { name: 'Open tickets' })).toContainText('The rack is dark');
  },
);
