import { access } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { TicketPage } from '../pages/ticket';
import { type Desktop, expect, journey } from '../support/world';

/** A ticket that both desktops show. */
async function shared(a: Desktop, b: Desktop, description: string): Promise<[here: TicketPage, there: TicketPage]> {
  const { id } = await a.device.incident({ title: 'Blank pages', description });
  for (const { page, device } of [a, b]) {
    await expect(() => device.call('GET', `/tickets/${id}`)).toPass();
    await open(page, id);
    await expect(new TicketPage(page).title).toHaveText('Blank pages');
  }
  return [new TicketPage(a.page), new TicketPage(b.page)];
}

async function open(page: Page, id: string): Promise<void> {
  await page.goto(new URL(`/tickets/${id}`, page.url()).href);
}

async function apart(a: Desktop, b: Desktop, change: () => Promise<void>): Promise<void> {
  for (const { frame } of [a, b]) await frame.workOffline(true);
  await change();
  for (const { frame } of [a, b]) await frame.workOffline(false);
}

journey('a site warns until it has a backup, and shows a new recovery key once', async ({ world }) => {
  const { page, frame } = await world.site('A');
  await frame.goTo('Backups');
  const needs = page.getByRole('region', { name: 'Needs attention' });
  await expect(needs.getByRole('listitem')).toHaveCount(1);
  const facts = page.getByRole('region', { name: 'Backup and recovery' });
  await facts.getByRole('button', { name: 'Replace key' }).focus();
  await page.keyboard.press('Enter');
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByRole('button', { name: 'Replace key' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(dialog.getByRole('status', { name: 'Recovery key' })).toHaveText(/^\S+(-\S+)+$/);
  await page.keyboard.press('Escape');
  await expect(dialog.getByRole('button', { name: 'Done' })).toBeDisabled();
  await dialog.getByLabel('I have written it down').check();
  await dialog.getByRole('button', { name: 'Done' }).click();

  await needs.getByRole('button', { name: /^Back up now: / }).click();
  const file = join(world.folder, 'first.age');
  await dialog.getByLabel('File').fill(file);
  await page.keyboard.press('Enter');
  await expect(dialog.getByRole('status')).toContainText('Backup created and verified');
  await access(file);
  await dialog.getByRole('button', { name: 'Done' }).click();
  await expect(needs).toHaveCount(0);
  await expect(facts).toContainText(file);
});

journey('a desktop lists the nodes and whether they respond', async ({ world }) => {
  const node = await world.node();
  const { page, frame } = await world.joined('A', node, 'Ada Lovelace');
  await frame.goTo('Backups');
  const facts = page.getByRole('region', { name: 'Backup and recovery' });
  await expect(facts).toContainText('1 of 1 node reachable');
  await expect(facts).toContainText('None since this site was created');
  await node.kill();
  await expect(facts).toContainText('0 of 1 node reachable');
});

journey(
  'concurrent edits of a description are compared side by side, merged manually and synced to both',
  async ({ world }) => {
    const { a, b } = await world.office();
    const [here, there] = await shared(a, b, 'It prints blank pages since this morning. Toner is full.');
    await apart(a, b, async () => {
      await here.describe('It prints blank pages since Monday. Toner is full.');
      await there.describe('It prints blank pages since Tuesday. Toner is full and new.');
    });
    await a.frame.goTo('Sync');
    await a.page.getByRole('tab', { name: /^Conflicts/ }).click();
    const card = a.page.getByRole('group', { name: 'Sync conflict in “Description”' });
    await expect(card.getByText('It prints blank pages since this morning. Toner is full.')).toBeVisible();
    await expect(card.locator('ins').filter({ hasText: 'full and new.' })).toBeVisible();
    const together = card.getByRole('textbox', { name: 'Description: merged text' });
    await expect(together).toHaveValue(/Monday.*Tuesday|Tuesday.*Monday/);
    await together.fill('It prints blank pages since Monday or Tuesday. Toner is full and new.');
    await card.getByRole('button', { name: 'Use the merged text' }).click();
    await expect(card).toHaveCount(0);
    await expect(there.conflict('Description')).toHaveCount(0);
    await expect(b.page.getByRole('region', { name: 'Description' })).toContainText('since Monday or Tuesday');
  },
);

journey('a transition that was not applied is kept as a note, and can be applied', async ({ world }) => {
  const { a, b } = await world.office();
  const [here, there] = await shared(a, b, 'Since Monday');
  await apart(a, b, async () => {
    await there.step('Cancel ticket', { text: 'Cancellation reason', words: 'The caller gave up, says Blaise' });
    await here.step('Cancel ticket', { text: 'Cancellation reason', words: 'Bought a new one, says Ada' });
  });
  await a.frame.goTo('Sync');
  await expect(a.page.getByText('Everything is synced. 1 sync conflict needs a decision.')).toBeVisible();
  await expect(a.page.getByText('Up to date.')).toHaveCount(0);
  await a.page.getByRole('button', { name: 'Resolve conflicts' }).press('Enter');
  const card = a.page.getByRole('group', { name: /could not be applied$/ });
  await expect(card).toContainText(/says (Ada|Blaise)/);
  await expect(card).toContainText('already been added as a note');
  await expect(card).toContainText('You set the status to “Cancelled”');
  await card.getByRole('button', { name: /^Apply (my|this) decision$/ }).click();
  await expect(card).toHaveCount(0);
  await expect(a.frame.chip).toHaveText('Up to date');
  await open(a.page, (/[0-9a-f-]{36}/.exec(b.page.url()) ?? [''])[0]);
  await expect(here.conversation).toContainText(/says (Ada|Blaise)/);
});
