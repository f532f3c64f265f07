import { randomUUID } from 'node:crypto';
import type { Page } from '@playwright/test';
import { TicketPage } from '../pages/ticket';
import { TicketList } from '../pages/ticketList';
import { accessibilityViolations } from '../support/accessibility';
import { MailServers } from '../support/mailServers';
import { chooseAction } from '../support/actions';
import { expect, journey } from '../support/world';

const desk = 'help@northlake.example';
const picture = 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mPkzcv7DwADWQHqCUZrAwAAAABJRU5ErkJggg==';

/** Returns an HTML mail that embeds a picture. */
function mailWithPicture(headers: string[], text: string, name: string): string {
  return [
    ...headers,
    `Message-ID: <${randomUUID()}@outside.example>`,
    'MIME-Version: 1.0',
    'Content-Type: multipart/related; boundary=part',
    '',
    '--part',
    'Content-Type: text/html',
    '',
    `<p>${text}</p><p><img src="cid:picture"></p>`,
    '--part',
    `Content-Type: image/png; name="${name}.png"`,
    'Content-ID: <picture>',
    'Content-Transfer-Encoding: base64',
    '',
    picture,
    '--part--',
    '',
  ].join('\r\n');
}

/** Pastes a text, or else a screenshot, into the focused field. */
async function paste(page: Page, text?: string): Promise<void> {
  await page.evaluate(async (words) => {
    if (words !== undefined) return navigator.clipboard.writeText(words);
    const canvas = new OffscreenCanvas(40, 30);
    canvas.getContext('2d')?.fillRect(0, 0, 40, 30);
    return navigator.clipboard.write([new ClipboardItem({ 'image/png': await canvas.convertToBlob() })]);
  }, text);
  await page.keyboard.press('Control+V');
}

journey('a whole exchange by email, with a Cc, a supplier and pictures both ways', async ({ world }) => {
  await MailServers.with(async (servers) => {
    const { device, page } = await world.site('A');
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    const create = (kind: string, fields: object) =>
      device.call<{ id: string }>('POST', `/records/${kind}`, { fields });
    await create('supplier', { title: 'Printwell', email: 'support@printwell.example' });
    const mailbox = await create('mailbox', {
      title: 'Northlake IT',
      email: desk,
      imap_server: servers.imap,
      smtp_server: servers.smtp,
    });
    await device.waitForRecord(mailbox.id);
    await device.call('POST', `/connections/${mailbox.id}/secret`, { secret: MailServers.password });
    const eva = ['From: Eva Kern <eva@kestrel.example>', `To: ${desk}`];
    await servers.deliver(
      mailWithPicture([...eva, 'Cc: tom@kestrel.example', 'Subject: Scanner jams'], 'It jams on every page.', 'jam'),
    );
    const list = new TicketList(page);
    await list.open();
    await list.openTicket('Scanner jams');
    const { conversation } = new TicketPage(page);
    const description = page.getByRole('region', { name: 'Description' });
    await expect(description.locator('img')).toHaveJSProperty('naturalWidth', 1);

    // A reply to all, with more people pasted from Outlook and a screenshot.
    const reply = page.getByRole('region', { name: 'Reply', exact: true });
    const cc = reply.getByRole('combobox', { name: 'Cc', exact: true });
    await expect(reply).toContainText('tom@kestrel.example');
    await reply.getByRole('textbox').click();
    await cc.focus();
    await paste(page, 'Doe, Jane <jane@kestrel.example>; max@kestrel');
    await expect(reply).toContainText('“max@kestrel”: The domain after the @ sign is incomplete.');
    await cc.fill('');
    await reply.getByRole('button', { name: 'Add Bcc' }).click();
    await reply.getByRole('combobox', { name: 'Bcc' }).fill('audit@northlake.example');
    await reply.getByRole('textbox').fill('Please press this button. ');
    await paste(page);
    await expect(reply).toContainText('shown in the text');
    await reply.getByRole('button', { name: 'Send reply' }).click();
    await expect(conversation).toContainText('Bcc: audit@northlake.example');
    await expect(reply.locator('[role=textbox]')).toHaveText('');

    // Undo stops the email and brings the draft back, which is then sent again.
    await page.keyboard.press('Control+z');
    await expect(conversation).toContainText('Withdrawn by the author');
    await expect(reply).toContainText('audit@northlake.example');
    await expect(reply).toContainText('shown in the text');
    await reply.getByRole('button', { name: 'Send reply' }).click();
    await expect(conversation).toContainText('Bcc: audit@northlake.example');
    await expect(reply.locator('[role=textbox]')).toHaveText('');

    // The description goes to the supplier, with its picture.
    await chooseAction(page, 'Forward', 'Actions: Description');
    const side = page.getByRole('region', { name: 'Side conversation', exact: true });
    const sideText = side.getByRole('textbox', { name: /^Write to a supplier/ });
    await page.getByRole('option', { name: /Printwell/ }).click();
    await sideText.fill('Please quote a repair.');
    expect(await accessibilityViolations(page, false)).toEqual([]);
    await side.getByRole('button', { name: 'Send email' }).click();

    const answer = await servers.sentWith('Please press this button.');
    expect(answer.envelope).toBe(
      'eva@kestrel.example, tom@kestrel.example, jane@kestrel.example, audit@northlake.example',
    );
    expect(answer.headers.cc).toBe('tom@kestrel.example, "Doe, Jane" <jane@kestrel.example>');
    expect(JSON.stringify([answer.headers, answer.text, answer.html])).not.toContain('audit@');
    expect(answer.pictures).toContainEqual(expect.stringMatching(/^Screenshot/));
    const forward = await servers.sentWith('Please quote a repair.');
    expect(forward).toMatchObject({ envelope: 'support@printwell.example', pictures: ['jam.png'] });
    expect(forward.text).toContain('It jams on every page.');

    // The supplier's ticket system keeps only the subject, and Eva copies somebody else.
    const supplier = ['From: Kim <kim@printwell.example>', `To: ${desk}`];
    await servers.deliver(
      mailWithPicture([...supplier, `Subject: [#881] ${forward.headers.subject ?? ''}`], 'It costs 400.', 'roller'),
    );
    const toAnswer = [`In-Reply-To: ${answer.headers['message-id'] ?? ''}`, 'Cc: zoe@kestrel.example'];
    await servers.deliver(mailWithPicture([...eva, ...toAnswer, 'Subject: Re: Scanner'], 'No luck.', 'display'));
    const quote = conversation.getByRole('listitem').filter({ hasText: 'It costs 400.' });
    await expect(quote).toContainText('wrote in a side conversation');
    await quote.scrollIntoViewIfNeeded();
    await expect(quote.locator('img')).toHaveJSProperty('naturalWidth', 1);
    await expect(conversation).toContainText('No luck.');

    await quote.getByRole('button', { name: 'Reply all' }).click();
    await expect(side).toContainText('kim@printwell.example');
    await sideText.fill('Go ahead.');
    await sideText.press('Control+Enter');
    await expect(sideText).toHaveText('');
    await sideText.press('Escape');
    await page.keyboard.press('r');
    await expect(reply).toContainText('zoe@kestrel.example');
    await reply.getByRole('button', { name: 'Remove tom@kestrel.example' }).click();
    await reply.getByRole('textbox').fill('A technician is coming.');
    await reply.getByRole('textbox').press('Control+Enter');

    const order = await servers.sentWith('Go ahead.');
    expect(order.envelope).toBe('support@printwell.example, kim@printwell.example');
    expect(order.headers.subject).toContain('[#881]');
    const last = await servers.sentWith('A technician is coming.');
    expect(last.envelope).toBe('eva@kestrel.example, jane@kestrel.example, zoe@kestrel.example');
    const toKestrel = (await servers.sent()).filter(({ envelope }) => envelope.includes('@kestrel'));
    expect(toKestrel).toHaveLength(3); // with the receipt
    expect(JSON.stringify(toKestrel)).not.toMatch(/printwell|It costs|quote a repair|Go ahead/i);
  });
});
