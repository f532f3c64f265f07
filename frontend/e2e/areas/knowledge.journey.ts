import { expect, journey } from '../support/world';

const soon = { timeout: 10_000 };

journey(
  'an article is created from a template, flagged by a reader, edited offline by two people and reviewed',
  async ({ world }) => {
    const { a, b } = await world.office();

    // Ada writes it from a template: she answers for it, and it is looked at again in a year.
    await a.page.getByRole('heading', { level: 1, name: 'My work' }).waitFor();
    await a.page.goto(new URL('/knowledge/new', a.page.url()).href);
    await a.page.getByRole('textbox', { name: 'Title' }).fill('The projector stays dark');
    await a.page.getByRole('combobox', { name: 'Template' }).click();
    await a.page.getByRole('option', { name: 'Troubleshooting' }).click();
    const text = a.page.getByRole('textbox', { name: 'Text' });
    await expect(text.getByRole('heading', { name: 'Solution' })).toBeVisible();
    await expect(a.page.getByRole('combobox', { name: 'Owner' })).toHaveValue('Ada Lovelace');
    await text.fill('Press the power key.\n\nWait a minute.\n\nCall 4711.');
    await a.page.getByRole('button', { name: 'Create article' }).click();
    await a.page.getByRole('button', { name: 'Publish' }).click();
    await expect(a.page.getByText('Published').first()).toBeVisible();
    const article = new URL(a.page.url()).pathname;
    const id = article.slice(article.lastIndexOf('/') + 1);

    // Blaise found it wanting, and says so. Ada has it under My work.
    await b.device.waitForRecord(id);
    await b.page.goto(new URL(article, b.page.url()).href);
    await b.page.getByRole('button', { name: 'Not helpful', exact: true }).click(soon);
    await b.page.getByRole('textbox', { name: 'What is missing or incorrect?' }).fill('The cable is missing');
    await b.page.getByRole('button', { name: 'Send' }).click();
    await a.device.call('POST', `/records/${id}/changes`, {
      changes: [
        { op: 'set', field: 'review_on', value: '2026-01-05T09:00:00Z', seen: await seenIn(a, id, 'review_on') },
      ],
    });
    await a.page.getByRole('link', { name: 'My work' }).click();
    const waiting = a.page.getByRole('list', { name: 'Your articles' });
    await expect(waiting).toContainText('“The cable is missing”', soon);
    await expect(waiting).toContainText('Review due');
    await waiting.getByRole('link').click();

    // Both change the same sentence without seeing each other; both texts stand beside what they began from.
    for (const { device } of [a, b]) await device.call('POST', '/sync/pause');
    for (const [{ page }, was, is] of [
      [a, 'power key', 'green key, and check the cable'],
      [b, 'power key', 'red key'],
    ] as const) {
      await page.getByRole('button', { name: 'Edit: Text' }).click();
      const box = page.getByRole('textbox', { name: 'Text' });
      await box.fill((await box.innerText()).replace(was, is));
      await page.keyboard.press('Control+Enter');
      await expect(page.getByRole('article')).toContainText(is);
    }
    for (const { device } of [a, b]) await device.call('POST', '/sync/resume');
    const together = a.page.getByRole('textbox', { name: 'Text: merged text' });
    await expect(together).toBeVisible(soon);
    await together.fill('Press the green or red key, and check the cable.\n\nWait a minute.\n\nCall 4711.');
    await a.page.getByRole('button', { name: 'Use the merged text' }).click();
    await expect(together).toHaveCount(0);
    await expect(b.page.getByRole('article')).toContainText('green or red key', soon);

    // What changed is read side by side.
    await a.page.getByRole('button', { name: 'Publish draft' }).click();
    await a.page.getByRole('button', { name: 'Compare 2 versions' }).click();
    const newer = a.page.getByRole('region', { name: 'Newer version' });
    await expect(newer.locator('ins').first()).toContainText('green');
    await a.page.keyboard.press('Escape');

    // Ada answers, and says that the article is right again: nothing waits for her any more.
    await a.page.getByRole('textbox', { name: 'Reply to “The cable is missing”' }).fill('Added');
    await a.page.getByRole('button', { name: 'Done', exact: true }).click();
    await a.page.getByRole('button', { name: '6 months' }).click();
    await expect(b.page.getByRole('region', { name: 'Reader feedback' })).toContainText('Ada Lovelace: Added', soon);
    await a.page.getByRole('link', { name: 'My work' }).click();
    await expect(a.page.getByRole('heading', { name: 'Your tickets' })).toBeVisible();
    await expect(waiting).toHaveCount(0);
  },
);

async function seenIn(
  { device }: { device: { call: <T>(method: string, path: string) => Promise<T> } },
  id: string,
  name: string,
) {
  const record = await device.call<{ fields: { name: string; seen: string[] }[] }>('GET', `/records/${id}`);
  return record.fields.find((field) => field.name === name)?.seen ?? [];
}
