import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Configuration } from '../pages/configuration';
import { Exchange } from '../pages/exchange';
import { TicketList } from '../pages/ticketList';
import { readEnvironment } from '../support/environment';
import { expect, journey } from '../support/world';

// Loans exist only in backend/itsm/loan. The interface has no code for them.
journey.use({ program: readEnvironment().specimen });

const table = [
  'Loan no;Title;Borrower;Return date;State',
  'L-1;Camera;Ada Lovelace;05.12.2026;Returned',
  'L-2;Tripod;Ada Lovelace;24.12.2026;On loan',
].join('\n');

journey('a kind without its own screens is listed, created, found, linked and imported', async ({ world }) => {
  const { device, page, frame } = await world.site('A', { starter: true });
  await device.incident({ title: 'Nothing on the wall' });

  // Form and page.
  await frame.goTo('Loans');
  await page.getByRole('main').getByRole('button', { name: /^New/ }).first().click();
  await page.getByRole('textbox', { name: 'Title' }).fill('Projector');
  await page.getByRole('button', { name: 'Create' }).click();
  await expect(page.getByText('Borrower is required.')).toBeVisible();
  await page.getByRole('combobox', { name: 'Borrower' }).fill('Ada');
  await page.getByRole('option', { name: 'Ada Lovelace' }).click();
  await page.getByRole('button', { name: 'Create' }).click();
  await expect(page.getByRole('heading', { level: 1, name: 'Projector' })).toBeVisible();
  await expect(page.getByText('LOA-LYO-00001')).toBeVisible();

  // Links, seen from both sides.
  await page.keyboard.press('l');
  await page.getByRole('combobox', { name: /^Record/ }).fill('Nothing on');
  await page.getByRole('option', { name: /Nothing on the wall/ }).click();
  await page.getByRole('button', { name: 'Link', exact: true }).click();
  await page
    .getByRole('region', { name: 'Links' })
    .getByRole('link', { name: /Nothing/ })
    .click();
  await expect(page.getByRole('heading', { level: 1, name: 'Nothing on the wall' })).toBeVisible();
  await expect(page.getByRole('region', { name: 'Links' }).getByRole('link', { name: /Projector/ })).toBeVisible();

  // Search leads back, and the history knows what was done.
  await frame.openPalette();
  await page.keyboard.type('Projector');
  await frame.palette.getByRole('option', { name: /LOA-LYO-00001/ }).click();
  await page.getByRole('button', { name: 'Change status: On loan' }).click();
  await page.getByRole('menuitem', { name: 'Check in' }).click();
  await expect(page.getByRole('button', { name: 'Change status: Returned' })).toBeVisible();
  await page.getByRole('tab', { name: 'History' }).click();
  await expect(page.getByRole('tabpanel', { name: 'History' }).getByRole('deletion')).toHaveText(['On loan']);

  // A table of others.
  const exchange = new Exchange(page);
  const file = join(world.folder, 'loans.csv');
  await writeFile(file, table);
  await frame.goTo('Import & export');
  await exchange.check(file);
  await exchange.choose('Import as', 'Loans');
  await expect(exchange.figure(exchange.plan, 'Loans to create')).toHaveText('2');
  await exchange.run();
  await exchange.result.waitFor();

  // The list has them all, and leads from one to the next.
  await frame.goTo('Loans');
  await new TicketList(page).view('All');
  const list = page.getByRole('grid', { name: 'Loans' });
  await expect(list).toHaveAttribute('aria-rowcount', '4');
  await list.getByRole('link', { name: 'Camera' }).click();
  await page.getByRole('heading', { level: 1, name: 'Camera' }).waitFor();
  await expect(page.getByText(/^\d \/ 3$/)).toBeVisible();

  // On a board, which the list opens with once it is saved so.
  await frame.goTo('Loans');
  await page.getByRole('button', { name: 'Layout: List' }).click();
  await page
    .getByRole('group', { name: /^Board/ })
    .getByRole('menuitemradio', { name: 'Status' })
    .first()
    .click();
  const out = page.getByRole('region', { name: /^Loans: On loan/ });
  await expect(out.getByRole('link', { name: /Tripod/ })).toBeVisible();
  await page.getByRole('button', { name: 'Save view…' }).click();
  await page.getByRole('textbox', { name: 'Name' }).fill('Out and back');
  await page.getByRole('checkbox', { name: 'Set as default view' }).check();
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await expect(page.getByRole('button', { name: 'View: Out and back' })).toBeVisible();
  await frame.goTo('My work');
  await frame.goTo('Loans');
  await expect(out).toBeVisible();
});

journey('a kind without its own permissions uses those of tickets until a role names it', async ({ world }) => {
  const { a, b } = await world.office();
  const me = await a.device.call<{ person: { id: string } }>('GET', '/me');
  await a.device.call('POST', '/records/loan', { fields: { title: 'Tripod', borrower: me.person.id } });
  await b.page.goto(new URL('/records/loan', b.page.url()).href);
  const create = b.page.getByRole('main').getByRole('button', { name: /^New/ });
  await expect(create.first()).toBeVisible();

  const configuration = new Configuration(a.page);
  await a.frame.goTo('Configuration');
  await configuration.openFile('roles.yaml');
  await configuration.edit((text) => text.replace('"site.*", config', '"site.*", "loan.*", config'));
  await configuration.review();
  await configuration.publish('Leave loans to service managers');
  await expect(configuration.outcome.filter({ hasText: /^(Published|Submitted)/ })).toBeVisible();

  await expect(create).toHaveCount(0);
  await b.page.getByRole('grid', { name: 'Loans' }).getByRole('link', { name: 'Tripod' }).click();
  await b.page.getByRole('heading', { level: 1, name: 'Tripod' }).waitFor();
  await b.page.getByRole('button', { name: 'More actions' }).click();
  await expect(b.page.getByRole('menuitem', { name: 'Where is this used?' })).toBeVisible();
  await expect(b.page.getByRole('menuitem', { name: 'Archive' })).toHaveCount(0);
});
