import type { Page } from '@playwright/test';
import { Exchange } from '../pages/exchange';
import { Frame } from '../pages/frame';
import { TicketList } from '../pages/ticketList';
import type { Device } from './device';
import type { Screenshot } from './gallery';
import { type Desktop, expect } from './world';

export interface ListResponse {
  rows: { id: string; title: string }[];
}

/** Returns a screenshot step that opens a path and then runs optional interactions. */
export function showPath(
  path: string,
  more: (page: Page) => Promise<void> = () => Promise.resolve(),
): Screenshot['show'] {
  return async (page, go = loadPath) => {
    await go(page, path);
    await page.getByRole('heading', { level: 1 }).first().waitFor();
    await more(page);
  };
}

export async function loadPath(page: Page, path: string): Promise<void> {
  await page.goto(new URL(path, page.url()).href);
}

/** Navigates without reloading, like a link. This is much faster, but open overlays must be closed first. */
export async function navigateInApp(page: Page, path: string): Promise<void> {
  await page.evaluate((to) => {
    history.pushState(null, '', to);
  }, path);
}

export const firstRunScreenshots: Screenshot[] = [
  { name: 'first-run', show: showPath('/') },
  {
    name: 'first-run-start',
    show: showPath('/', (page) => page.getByRole('button', { name: 'Create an organisation' }).click()),
  },
  {
    name: 'first-run-join',
    show: showPath('/', (page) => page.getByRole('button', { name: 'Join with an invitation' }).click()),
  },
];

/** Screenshots of a site without tickets: the empty states and an import preview. */
export const emptySiteScreenshots: Screenshot[] = [
  { name: 'empty-my-work', show: showPath('/my-work') },
  { name: 'empty-tickets', show: showPath('/tickets') },
  { name: 'empty-catalogue', show: showPath('/catalogue') },
  { name: 'empty-knowledge', show: showPath('/knowledge') },
  { name: 'import-plan', show: showPath('/import', (page) => new Exchange(page).plan.waitFor()) },
];

export function mainScreenshots(ids: {
  ticket: string;
  conflict: string;
  service: string;
  article: string;
  person: string;
}): Screenshot[] {
  return [
    { name: 'my-work', show: showPath('/my-work'), alsoWide: true },
    { name: 'inbox', show: showPath('/inbox') },
    {
      name: 'tickets',
      show: showPath('/tickets?view=all', (page) => new TicketList(page).grid.waitFor()),
      alsoWide: true,
    },
    {
      name: 'tickets-filter',
      show: showPath('/tickets?view=all', async (page) => {
        await new TicketList(page).filter('Status');
      }),
    },
    { name: 'ticket', show: showPath(`/tickets/${ids.ticket}`), alsoWide: true },
    {
      name: 'ticket-conflict',
      show: showPath(`/tickets/${ids.conflict}`, (page) =>
        page
          .getByRole('group', { name: /^Sync conflict in/ })
          .first()
          .waitFor(),
      ),
    },
    { name: 'new-ticket', show: showPath('/tickets/new') },
    {
      name: 'palette',
      show: showPath('/my-work', async (page) => {
        await new Frame(page).openPalette();
        await page.keyboard.type('printer');
        await page
          .getByRole('option')
          .filter({ hasText: /INC-|KB-|SVC-/ })
          .first()
          .waitFor();
      }),
    },
    { name: 'shortcuts', show: showPath('/tickets', (page) => page.keyboard.press('?')) },
    { name: 'requests', show: showPath('/requests') },
    { name: 'catalogue', show: showPath('/catalogue') },
    { name: 'service', show: showPath(`/catalogue/${ids.service}`) },
    { name: 'new-service', show: showPath('/catalogue/new') },
    { name: 'knowledge', show: showPath('/knowledge') },
    { name: 'article', show: showPath(`/knowledge/${ids.article}`) },
    { name: 'new-article', show: showPath('/knowledge/new') },
    { name: 'people', show: showPath('/people') },
    { name: 'person', show: showPath(`/people/person/${ids.person}`) },
    { name: 'sync', show: showPath('/sync') },
    { name: 'sync-decisions', show: showPath('/sync?tab=decisions') },
    { name: 'sync-devices', show: showPath('/administration/system?tab=devices') },
    { name: 'sync-invites', show: showPath('/administration/system?tab=invites') },
    { name: 'sync-updates', show: showPath('/administration/system?tab=updates') },
    { name: 'configuration', show: showPath('/configuration') },
    {
      name: 'configuration-form',
      show: showPath('/configuration?file=priorities.yaml', (page) => page.locator('main table').waitFor()),
    },
    {
      name: 'configuration-problem',
      show: showPath('/configuration/categories?view=yaml', (page) => page.locator('.cm-content').waitFor()),
    },
    { name: 'configuration-changes', show: showPath('/configuration/changes') },
    { name: 'configuration-history', show: showPath('/configuration/history') },
    { name: 'configuration-runbooks', show: showPath('/configuration/runbooks') },
    { name: 'import', show: showPath('/import') },
    { name: 'settings', show: showPath('/settings') },
    { name: 'error', show: showPath('/nowhere') },
  ];
}

/** Creates a conflict by editing one ticket's title and description on two devices while both are offline. */
export async function createConflict(a: Device, b: Device, id: string): Promise<void> {
  await expect(async () => {
    await b.call('GET', `/tickets/${id}`);
  }).toPass();
  for (const device of [a, b]) await device.call('POST', '/sync/pause');
  for (const [device, title, more] of [
    [a, 'Network printer prints blank pages', 'The fuser was cleaned and it happens again.'],
    [b, 'Printer on floor 2: blank pages since Monday', 'Only colour pages are blank; the vendor comes on Thursday.'],
  ] as const) {
    const { fields } = await device.call<{ fields: { name: string; seen: string[]; value: string }[] }>(
      'GET',
      `/tickets/${id}`,
    );
    const [named, described] = ['title', 'description'].map((name) => fields.find((field) => field.name === name));
    const text = `${described?.value ?? ''} ${more}`;
    await device.call('POST', `/records/${id}/changes`, {
      action: 'edit',
      changes: [
        { op: 'set', field: 'title', value: title, seen: named?.seen ?? [] },
        { op: 'text', field: 'description', value: text, base: described?.value ?? '', seen: described?.seen ?? [] },
      ],
    });
  }
  for (const device of [a, b]) await device.call('POST', '/sync/resume');
}

export async function firstRecordId(desktop: Desktop, path: string): Promise<string> {
  const { rows } = await desktop.device.call<ListResponse>('GET', path);
  const id = rows[0]?.id;
  if (id === undefined) throw new Error(`${path} is empty`);
  return id;
}

/** Makes a file of the configuration draft invalid, so that its validation error is shown. */
export async function breakDraft(device: Device): Promise<void> {
  const file = await device.call<{ text: string; commit: string }>('GET', '/config/file?path=categories.yaml');
  await device.call('PUT', '/config/file?path=categories.yaml', {
    text: file.text.replace('    label: Hardware', '    colour: Hardware'),
    base: file.commit,
  });
}
