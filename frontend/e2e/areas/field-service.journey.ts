import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { expect, journey } from '../support/world';

/** A PNG of one grey point. */
const photo = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNoAAAAggCBd81ytgAAAABJRU5ErkJggg==',
  'base64',
);

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });

async function usePart(page: Page, amount: string, part: string): Promise<void> {
  await page.getByLabel('Quantity').fill(amount);
  await page.getByRole('combobox', { name: 'Part', exact: true }).fill(part);
  await button(page, 'Add').click();
  await expect(page.getByRole('list', { name: 'Parts used' })).toContainText(part);
  await expect(page.getByRole('combobox', { name: 'Part', exact: true })).toHaveValue(''); // cleared once the part is saved
}

journey(
  'the times, parts, photo and signature of two technicians, one offline on a phone, make one report',
  async ({ world }) => {
    const { a, b } = await world.office();
    const call = a.device.call.bind(a.device);
    const me = (await call<{ person: { id: string } }>('GET', '/me')).person.id;
    const [site] = (await call<{ rows: { id: string }[] }>('GET', '/sites')).rows;
    await call('POST', `/records/${site?.id ?? ''}/changes`, {
      changes: [{ op: 'text', field: 'address', value: '12 quai des Étroits\n69005 Lyon' }],
    });
    const caller = await call<{ id: string }>('POST', '/records/person', {
      fields: { title: 'Maria Keller', phone: '+33 4 55 50 01 17', site: 'LYO' },
    });
    const ticket = await a.device.incident({
      title: 'Printer at the gate is silent',
      caller: caller.id,
      location: 'Gate 2',
    });
    const job = await call<{ id: string }>('POST', '/records/task', {
      fields: { title: 'Replace the drum', task_for: ticket.id, assignee: me, start: new Date().toISOString() },
    });
    await b.page.goto(`${new URL(b.page.url()).origin}/my-work`);
    for (const { device } of [a, b]) await device.waitForRecord(job.id);

    // The phone leaves the network before the day begins.
    await call('POST', '/sync/pause');
    const phone = (await world.open(a.device, { viewport: { width: 400, height: 800 }, hasTouch: true })).page;
    await phone.getByRole('link', { name: /Today’s jobs/ }).click();
    const line = phone.getByRole('list', { name: 'Today’s jobs' }).getByRole('listitem');
    await expect(line).toContainText('Gate 2 · 12 quai des Étroits, 69005 Lyon · Maria Keller');
    await expect(line.getByRole('link', { name: 'Call Maria Keller' })).toHaveAttribute('href', 'tel:+33455500117');
    await line.getByRole('link', { name: /Replace the drum/ }).tap();

    await button(phone, 'Start travel').tap();
    await expect(phone.getByText(/On the way since/)).toBeVisible();
    await phone.keyboard.press('v');
    await expect(phone.getByText(/On site since/)).toBeVisible();
    await usePart(phone, '2', 'Toner 26X');
    await phone
      .locator('input[type=file]')
      .first()
      .setInputFiles({ name: 'drum.png', mimeType: 'image/png', buffer: photo });
    await expect(phone.getByRole('img', { name: 'drum.png' })).toBeVisible();
    await button(phone, 'Finish and get signature').tap();
    const pad = await phone.getByRole('img', { name: /^Sign here/ }).boundingBox();
    if (pad === null) throw new Error('nowhere to sign');
    await phone.mouse.move(pad.x + 20, pad.y + 60);
    await phone.mouse.down();
    await phone.mouse.move(pad.x + 160, pad.y + 100, { steps: 8 });
    await phone.mouse.up();
    await expect(phone.getByLabel('Name of signatory')).toHaveValue('Maria Keller');
    await button(phone, 'Sign').tap();
    await expect(phone.getByRole('img', { name: 'Signed by Maria Keller' })).toBeVisible();

    // Meanwhile Blaise is there too, with a network.
    await b.page.goto(`${new URL(b.page.url()).origin}/jobs/${job.id}`);
    await button(b.page, 'Already on site').click();
    await usePart(b.page, '1', 'toner 26X');
    await button(b.page, 'Finish work').first().click();
    await expect(b.page.getByRole('list', { name: 'Times' }).getByRole('listitem')).toHaveCount(1);

    await call('POST', '/sync/resume');
    for (const page of [phone, b.page]) {
      const times = page.getByRole('list', { name: 'Times' }).getByRole('listitem');
      await expect(times).toHaveCount(2, { timeout: 20_000 });
      await expect(times).toContainText(['Ada Lovelace', 'Blaise Pascal']);
    }
    await expect(b.page.getByRole('img', { name: 'Signed by Maria Keller' })).not.toHaveJSProperty('naturalWidth', 0);
    await expect(b.page.getByText(/changed after this signature/)).toHaveCount(0);
    const all = await b.device.call<{ parts: string[] }>('GET', `/records/${job.id}/visits`);
    expect(all.parts).toEqual(['3 × Toner 26X']);
    const saved = b.page.waitForEvent('download');
    await button(b.page, 'Visit report (PDF)').click();
    const report = await readFile(await (await saved).path());
    expect(report.subarray(0, 5).toString()).toBe('%PDF-');

    // What is corrected afterwards shows beside the signature.
    await phone.getByRole('button', { name: 'Correct the times of Ada Lovelace' }).tap();
    await phone.getByRole('button', { name: 'Edit: Finished at' }).tap();
    // An hour after the time that is shown, which is in the site's time zone.
    const shownDay = await phone.getByLabel('Finished at', { exact: true }).inputValue();
    const shownTime = await phone.getByLabel('Finished at: time of day').inputValue();
    const later = new Date(Date.parse(`${shownDay.split('/').toReversed().join('-')}T${shownTime}Z`) + 3_600_000);
    const [day = '', time = ''] = later.toISOString().split('T');
    await phone.getByLabel('Finished at', { exact: true }).fill(day);
    await phone.getByLabel('Finished at: time of day').fill(time.slice(0, 5));
    await phone.getByLabel('Finished at: time of day').press('Enter');
    await expect(phone.getByText(/changed after this signature/)).toBeVisible();

    // A visit for the ticket itself starts work on it.
    const status = async () =>
      (await b.device.call<{ status: { key: string } }>('GET', `/tickets/${ticket.id}`)).status.key;
    expect(await status()).toBe('new');
    await b.page.goto(`${new URL(b.page.url()).origin}/jobs/${ticket.id}`);
    await button(b.page, 'Start travel').click();
    await expect.poll(status).toBe('in_progress');
  },
);
