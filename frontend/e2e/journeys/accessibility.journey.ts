import type { Page } from '@playwright/test';
import { FirstRun } from '../pages/firstRun';
import { TicketPage } from '../pages/ticket';
import { accessibilityViolations } from '../support/accessibility';
import type { Screenshot } from '../support/gallery';
import { withTimeoutPerScreen } from '../support/timeouts';
import {
  showPath,
  breakDraft,
  createConflict,
  firstRecordId,
  firstRunScreenshots,
  navigateInApp,
  type ListResponse,
  loadPath,
  mainScreenshots,
} from '../support/tour';
import { type Desktop, expect, journey } from '../support/world';

/** Shows one place after the other and gives what is wrong there. */
async function inspect(page: Page, places: readonly Screenshot[], go = navigateInApp): Promise<string[]> {
  const found: string[] = [];
  for await (const [i, { name, show }] of withTimeoutPerScreen(places.entries())) {
    await show(page, go);
    found.push(...(await accessibilityViolations(page, i === 0 || go === loadPath)).map((line) => `${name}: ${line}`));
    await page.keyboard.press('Escape');
  }
  return found;
}

const opened = (path: string, button: string | RegExp): Screenshot['show'] =>
  showPath(path, async (page) => {
    await page.getByRole('button', { name: button }).first().click();
    await page.getByRole('dialog').first().waitFor();
  });

const menu = (path: string, button: string | RegExp): Screenshot['show'] =>
  showPath(path, async (page) => {
    await page.getByRole('button', { name: button }).first().click();
    await page.getByRole('menu').waitFor();
  });

/** What opens above a screen. */
const above = (ticket: string): Screenshot[] => [
  { name: 'backup', show: opened('/administration/system?tab=backups', /^Back up now/) },
  { name: 'recovery key', show: opened('/administration/system?tab=backups', 'Replace key') },
  { name: 'export bundle', show: opened('/sync', 'Export bundle…') },
  { name: 'import bundle', show: opened('/sync', 'Import bundle…') },
  { name: 'revoke', show: opened('/administration/system?tab=devices', /^Revoke /) },
  { name: 'sites', show: opened('/administration/system?tab=devices', /^Edit name and sites of /) },
  { name: 'nodes', show: showPath('/administration/system?tab=members') },
  { name: 'node health', show: showPath('/administration/system?tab=health') },
  {
    name: 'chip',
    show: showPath('/my-work', async (page) => {
      await page.getByRole('button', { name: /^Sync: / }).click();
      await page.getByRole('group', { name: 'Sync', exact: true }).waitFor();
    }),
  },
  { name: 'new', show: menu('/my-work', 'New') },
  {
    name: 'step',
    show: showPath(`/tickets/${ticket}`, async (page) => {
      await new TicketPage(page).step('Cancel ticket');
      await page.getByRole('dialog').waitFor();
    }),
  },
  {
    name: 'history',
    show: showPath(`/tickets/${ticket}`, (page) => page.getByRole('tab', { name: 'History' }).click()),
  },
];

/** Places that show nothing but what others show too. */
const alike: ReadonlySet<string> = new Set(['tickets', 'requests']);

/** A site with a colleague, something to decide, and a broken draft of the configuration. */
async function troubled(a: Desktop, b: Desktop): Promise<Screenshot[]> {
  const [ticket, conflict] = (
    await a.device.call<ListResponse>('GET', '/tickets?view=open&kind=incident&sort=number&limit=2')
  ).rows.map((row) => row.id);
  if (ticket === undefined || conflict === undefined) throw new Error('there are no sample tickets');
  await createConflict(a.device, b.device, conflict);
  await expect(a.frame.chip).toHaveText(/\d+ sync conflicts/);
  await breakDraft(a.device);
  const places = mainScreenshots({
    ticket,
    conflict,
    service: await firstRecordId(a, '/services?limit=1'),
    article: await firstRecordId(a, '/articles?limit=1'),
    person: await firstRecordId(a, '/people?sort=title&limit=1'),
  });
  return [...places.filter((place) => !alike.has(place.name)), ...above(ticket)];
}

journey('no screen violates WCAG 2 A or AA in the light or dark theme', async ({ world }) => {
  const a = await world.site('A', { starter: true, sample: true });
  const b = await world.fresh('B');
  const found = await inspect(b.page, firstRunScreenshots, loadPath);
  await b.page.reload();
  await new FirstRun(b.page).join(await a.device.invite(), 'Blaise Pascal', 'Laptop of Blaise');
  found.push(...(await inspect(a.page, await troubled(a, b))));
  await a.page.close();
  await a.device.kill();
  await expect(b.page.getByRole('region', { name: 'Offline notice' })).toBeVisible();
  found.push(
    ...(await inspect(b.page, [
      { name: 'cut off', show: showPath('/my-work') },
      { name: 'cut off, sync', show: showPath('/sync') },
    ])),
  );
  expect(found).toEqual([]);
});
