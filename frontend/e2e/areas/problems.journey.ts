import type { Page } from '@playwright/test';
import { type Desktop, expect, journey } from '../support/world';

interface Created {
  id: string;
}

const change = (desktop: Desktop, id: string, changes: unknown[]) =>
  desktop.device.call('POST', `/records/${id}/changes`, { changes });
const open = (page: Page, path: string) => page.goto(new URL(path, page.url()).href);

journey(
  'similar incidents become a problem, whose offline fix resolves linked incidents on the other desktop',
  async ({ world }) => {
    const { a, b } = await world.office();
    const service = await a.device.call<Created>('POST', '/records/service', { fields: { title: 'Remote access' } });
    const first = await a.device.incident({ title: 'VPN drops every hour', service: service.id });
    await a.device.incident({ title: 'VPN drops when moving office', service: service.id });

    await open(a.page, '/problems');
    await a.page.getByRole('link', { name: '1 group of similar incidents' }).click();
    await a.page.getByRole('button', { name: 'Create problem' }).click();
    await expect(a.page.getByRole('heading', { level: 1, name: 'VPN drops every hour' })).toBeVisible();
    const id = new URL(a.page.url()).pathname.split('/').at(-1) ?? '';
    await expect(a.page.getByRole('list', { name: 'causes' }).getByRole('listitem')).toHaveCount(2);

    const me = await a.device.call<{ person: Created }>('GET', '/me');
    await change(a, first.id, [
      { op: 'transition', to: 'on_hold', with: { hold_reason: 'Waits for the new firmware' } },
    ]);
    await change(a, id, [
      { op: 'text', field: 'cause', value: 'A timer of the firewall' },
      { op: 'text', field: 'workaround', value: 'Dial in again' },
      { op: 'text', field: 'fix', value: 'New firmware' },
      { op: 'text', field: 'description', value: 'For all who work from home' },
      { op: 'set', field: 'owner', value: me.person.id },
    ]);
    for (const to of ['assess', 'analysis', 'fixing']) await change(a, id, [{ op: 'transition', to }]);
    await a.page.getByRole('button', { name: 'Send workaround' }).click();
    await expect(a.page.getByRole('textbox', { name: 'Message to requesters' })).toHaveText('Dial in again');
    await a.page.getByRole('button', { name: 'Send to 2 requesters' }).click();
    await expect(a.page.getByRole('status').filter({ hasText: 'Workaround sent to 2 requesters' })).toBeVisible();
    await expect(a.page.getByText('2 requesters with open incidents have received the workaround')).toBeVisible();

    await a.frame.workOffline(true);
    await change(a, id, [{ op: 'transition', to: 'resolved', with: { resolution_code: 'fix_applied' } }]);
    await open(a.page, `/tickets/${first.id}`);
    await expect(a.page.getByText('New firmware').first()).toBeVisible();
    await a.page.keyboard.press('p');
    await expect(a.page).toHaveURL(new RegExp(`/problems/${id}`));
    await a.frame.workOffline(false);

    await b.device.waitForRecord(first.id);
    await expect(async () => {
      await open(b.page, `/tickets/${first.id}`);
      await expect(b.page.getByText('Resolved').first()).toBeVisible({ timeout: 4_000 });
    }).toPass();
    await expect(b.page.getByText('Dial in again').first()).toBeVisible();
  },
);
