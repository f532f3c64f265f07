import type { Page } from '@playwright/test';
import { Configuration } from '../pages/configuration';
import { Exchange } from '../pages/exchange';
import { Frame } from '../pages/frame';
import { TicketList } from '../pages/ticketList';
import type { Device } from './device';
import type { Picture } from './gallery';
import { type Desktop, expect } from './world';

export interface Listed {
  rows: { id: string; title: string }[];
}

/** Returns a screenshot step that opens a path and then runs optional interactions. */
export function at(path: string, more: (page: Page) => Promise<void> = () => Promise.resolve()): Picture['show'] {
  return async (page, go = load) => {
    await go(page, path);
    await page.getByRole('heading', { level: 1 }).first().waitFor();
    await more(page);
  };
}

export async function load(page: Page, path: string): Promise<void> {
  await page.goto(new URL(path, page.url()).href);
}

/** Navigates without reloading, like a link. This is much faster, but open overlays must be closed first. */
export async function follow(page: Page, path: string): Promise<void> {
  await page.evaluate((to) => {
    history.pushState(null, '', to);
  }, path);
}

export const firstRun: Picture[] = [
  { name: 'first-run', show: at('/') },
  { name: 'first-run-start', show: at('/', (page) => page.getByRole('button', { name: 'Start a new site' }).click()) },
  {
    name: 'first-run-join',
    show: at('/', (page) => page.getByRole('button', { name: 'Join with an invite' }).click()),
  },
];

/** Screenshots of a site without tickets: the empty states and an import preview. */
export const empty: Picture[] = [
  { name: 'empty-my-work', show: at('/my-work') },
  { name: 'empty-tickets', show: at('/tickets') },
  { name: 'empty-catalogue', show: at('/catalogue') },
  { name: 'empty-knowledge', show: at('/knowledge') },
  { name: 'import-plan', show: at('/import', (page) => new Exchange(page).plan.waitFor()) },
];

export function screens(ids: {
  ticket: string;
  conflict: string;
  service: string;
  article: string;
  person: string;
}): Picture[] {
  return [
    { name: 'my-work', show: at('/my-work'), alsoWide: true },
    { name: 'tickets', show: at('/tickets?view=all', (page) => new TicketList(page).grid.waitFor()), alsoWide: true },
    {
      name: 'tickets-filter',
      show: at('/tickets?view=all', async (page) => {
        await new TicketList(page).filter('Status');
      }),
    },
    { name: 'ticket', show: at(`/tickets/${ids.ticket}`), alsoWide: true },
    {
      name: 'ticket-conflict',
      show: at(`/tickets/${ids.conflict}`, (page) =>
        page
          .getByRole('group', { name: /^Two people changed/ })
          .first()
          .waitFor(),
      ),
    },
    { name: 'new-ticket', show: at('/tickets/new') },
    {
      name: 'palette',
      show: at('/my-work', async (page) => {
        await new Frame(page).openPalette();
        await page.keyboard.type('printer');
        await page
          .getByRole('option')
          .filter({ hasText: /INC-|KB-|SVC-/ })
          .first()
          .waitFor();
      }),
    },
    { name: 'shortcuts', show: at('/tickets', (page) => page.keyboard.press('?')) },
    { name: 'requests', show: at('/requests') },
    { name: 'catalogue', show: at('/catalogue') },
    { name: 'service', show: at(`/catalogue/${ids.service}`) },
    { name: 'new-service', show: at('/catalogue/new') },
    { name: 'knowledge', show: at('/knowledge') },
    { name: 'article', show: at(`/knowledge/${ids.article}`) },
    { name: 'new-article', show: at('/knowledge/new') },
    { name: 'people', show: at('/people') },
    { name: 'person', show: at(`/people/person/${ids.person}`) },
    { name: 'sync', show: at('/sync') },
    { name: 'sync-decisions', show: at('/sync?tab=decisions') },
    { name: 'sync-devices', show: at('/sync?tab=devices') },
    { name: 'sync-invites', show: at('/sync?tab=invites') },
    {
      name: 'configuration',
      show: at('/configuration?file=priorities.yaml', (page) =>
        new Configuration(page).text('priorities.yaml').waitFor(),
      ),
    },
    {
      name: 'configuration-problem',
      show: at('/configuration?file=categories.yaml', (page) =>
        new Configuration(page).text('categories.yaml').waitFor(),
      ),
    },
    { name: 'configuration-changes', show: at('/configuration?tab=changes') },
    { name: 'configuration-history', show: at('/configuration?tab=history') },
    { name: 'configuration-runbooks', show: at('/configuration?tab=runbooks') },
    { name: 'import', show: at('/import') },
    { name: 'settings', show: at('/settings') },
    { name: 'error', show: at('/nowhere') },
  ];
}

/** Creates a conflict by editing one ticket's title and description on two devices while both are offline. */
export async function disagree(a: Device, b: Device, id: string): Promise<void> {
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

export async function first(desktop: Desktop, path: string): Promise<string> {
  const { rows } = await desktop.device.call<Listed>('GET', path);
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
