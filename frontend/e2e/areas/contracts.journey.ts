import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { TicketPage } from '../pages/ticket';
import { accessibilityViolations } from '../support/accessibility';
import { chooseOption } from '../support/select';
import { expect, journey } from '../support/world';

const open = (page: Page, path: string) => page.goto(new URL(path, page.url()).href);

/** Takes a step of a record's life cycle. */
async function step(page: Page, name: string, becomes: string): Promise<void> {
  await new TicketPage(page).status.click();
  await page.getByRole('menuitem', { name }).click();
  await expect(page.getByRole('button', { name: `Change status: ${becomes}` })).toBeVisible();
}

journey(
  'a manager renews a contract before its deadline, finds a licence shortfall and checks book values',
  async ({ world }) => {
    const { page } = await world.site('A', { sample: true });

    // The owner is reminded before it is too late, and may have that rest.
    await open(page, '/my-work');
    const reminders = page.getByRole('list', { name: 'Contracts due for a decision' });
    await expect(reminders).toContainText('Printer maintenance');
    await reminders.getByRole('link', { name: 'Printer maintenance' }).click();
    const terms = page.getByRole('region', { name: 'Term and notice' });
    await expect(terms).toContainText('1,068.00 EUR');
    await expect(terms).toContainText('days left');
    expect(await accessibilityViolations(page, true)).toEqual([]);

    // Its renewal follows it, is approved, and both know of each other. Whoever renewed it need not be reminded.
    await terms.getByRole('button', { name: 'Renew' }).click();
    await terms.getByRole('group', { name: 'next term' }).getByRole('button', { name: 'Renew' }).click();
    await expect(new TicketPage(page).status).toHaveAccessibleName('Change status: Draft'); // the old contract lists its renewal too
    const chain = page.getByRole('list', { name: 'Renewals' }).getByRole('listitem');
    await expect(chain).toHaveCount(2);
    await expect(chain.first()).toContainText('Active');
    await step(page, 'Submit for review', 'Under review');
    await step(page, 'Approve', 'Approved');
    await open(page, '/my-work');
    await expect(page.getByRole('heading', { name: 'Inbox' })).toBeVisible();
    await expect(reminders).toHaveCount(0);

    // Three seats, four installations: who has none is named, and one program less settles it.
    await open(page, '/licences');
    await page.getByRole('link', { name: 'Fenwick Office 2024' }).click();
    const position = page.getByRole('region', { name: 'Licence position' });
    await expect(position).toContainText('Shortfall1');
    await expect(position.getByRole('listitem')).toHaveCount(4);
    const without = position.getByRole('listitem').filter({ hasText: 'no seat' });
    await expect(without).toHaveCount(1);
    expect(await accessibilityViolations(page, true)).toEqual([]);
    await without.getByRole('link').click();
    await page.getByRole('button', { name: 'Remove Fenwick Office' }).click();
    await expect(page.getByRole('list', { name: 'Installed software' }).getByRole('listitem')).toHaveCount(1);
    await page.getByRole('tab', { name: 'Book value' }).click();
    await expect(page.getByRole('tabpanel', { name: 'Book value' })).toContainText('depreciated over 36 months');
    await page.getByRole('link', { name: 'Open: Brightline Systems' }).click();
    await expect(page.getByRole('list', { name: 'Contracts' })).toContainText('Printer maintenance');
    await open(page, '/licences');
    await page.getByRole('link', { name: 'Fenwick Office 2024' }).click();
    await expect(position).toContainText('Available0');

    // What ends soon and what all is worth, for whoever answers for the money.
    await open(page, '/contracts/endings');
    await expect(page.getByRole('row', { name: /Warranty.*lyo-prn-02.*2,400\.00\sEUR/ })).toBeVisible();
    expect(await accessibilityViolations(page, true)).toEqual([]);
    await open(page, '/assets/values');
    await expect(page.getByRole('row', { name: /^Total 10 36,378\.00\sEUR/ })).toBeVisible();
    expect(await accessibilityViolations(page, true)).toEqual([]);
    await page.getByRole('button', { name: 'Export' }).click();
    const saving = page.waitForEvent('download');
    await page.getByRole('menuitem', { name: /CSV/ }).click();
    const lines = (await readFile(await (await saving).path(), 'utf8')).trim().split('\n');
    expect(lines).toHaveLength(12);
    expect(lines.at(-1)).toContain(',Total,,,36378.00,');

    // Last month is closed with the late invoice for the month before, and reopened.
    await open(page, '/figures/money');
    const months = page.getByRole('region', { name: 'Month-end close' });
    await months.getByRole('button', { name: /^Close / }).click();
    await expect(page.getByRole('dialog').getByRole('row', { name: /late invoice.*465\.00/ })).toBeVisible();
    expect(await accessibilityViolations(page, true)).toEqual([]);
    await page.getByRole('button', { name: 'Close month' }).click();
    await months
      .getByRole('row', { name: /Closed by.*465\.00/ })
      .getByRole('button', { name: /^Reopen / })
      .click();
    await page.getByRole('textbox', { name: 'Reason' }).fill('An invoice is missing');
    await page.getByRole('button', { name: 'Reopen month' }).click();
    await expect(months).toContainText('An invoice is missing');
    const period = page.getByRole('combobox', { name: 'Period' });
    const lastMonth = await chooseOption(period, 2);
    await expect(page.getByRole('region', { name: 'Chargeback' })).toContainText('Not charged');
    await page
      .getByRole('row', { name: /^Site network/ })
      .getByRole('link', { name: '465.00' })
      .click();
    await expect(page.getByRole('region', { name: 'Underlying records' })).toContainText('Adjustment for');
    await page.goBack();
    await expect(period).toHaveValue(lastMonth);

    await open(page, '/contracts/new');
    await page.getByLabel('Title').fill('Lift maintenance');
    await page.getByRole('combobox', { name: 'Supplier' }).fill('Upward Lifts');
    await page.getByRole('option', { name: 'Add “Upward Lifts” as a supplier' }).click();
    await page.getByRole('button', { name: 'Create', exact: true }).click();
    await expect(page.getByRole('button', { name: 'Change status: Draft' })).toBeVisible();
    await expect(page.getByRole('main')).toContainText('Upward Lifts');
  },
);
