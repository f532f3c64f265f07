import { Exchange } from './pages/exchange';
import { FirstRun } from './pages/firstRun';
import { writeIncidentLog } from './support/data';
import { Gallery } from './support/gallery';
import { operationScreens } from './support/operations';
import {
  showPath,
  breakDraft,
  createConflict,
  emptySiteScreenshots,
  firstRecordId,
  firstRunScreenshots,
  type ListResponse,
  mainScreenshots,
} from './support/tour';
import { expect, journey } from './support/world';

journey('screenshots of the first run and of empty screens', async ({ world }) => {
  const { page, device, frame } = await world.fresh('First', { HOLDFAST_PASSPHRASE: 'only for pictures of screens' });
  await new Gallery(page, world.folder).take(firstRunScreenshots);
  await page.emulateMedia({ colorScheme: 'light' });
  await page.goto(device.address);
  await new FirstRun(page).startSite({
    name: 'Lyon office',
    code: 'LYO',
    person: 'Ada Lovelace',
    starter: false,
    encrypt: true,
  });
  await new Gallery(page, world.folder).take([
    { name: 'first-run-recovery', show: (shown) => shown.getByRole('heading', { level: 1 }).waitFor() },
  ]);
  await new FirstRun(page).goOn();
  await frame.goTo('Import & export');
  await new Exchange(page).check(writeIncidentLog(world.folder));
  await new Gallery(page, world.folder).take(emptySiteScreenshots);
});

journey('screenshots of every screen', async ({ world }) => {
  const a = await world.site('A', { starter: true, sample: true }, (device) =>
    device.importLog(writeIncidentLog(world.folder)),
  );
  const b = await world.fresh('B');
  await new FirstRun(b.page).join(await a.device.invite(), 'Blaise Pascal', 'Laptop of Blaise');
  const [ticket, conflict] = (
    await a.device.call<ListResponse>('GET', '/tickets?view=open&kind=incident&sort=number&limit=2')
  ).rows.map((row) => row.id);
  if (ticket === undefined || conflict === undefined) throw new Error('there are no sample tickets');
  await createConflict(a.device, b.device, conflict);
  await expect(a.frame.chip).toHaveText(/\d+ sync conflicts?/);
  await breakDraft(a.device);
  const ids = {
    ticket,
    conflict,
    service: await firstRecordId(a, '/services?limit=1'),
    article: await firstRecordId(a, '/articles?limit=1'),
    person: await firstRecordId(a, '/people?sort=title&limit=1'),
  };
  await new Gallery(a.page, world.folder).take(mainScreenshots(ids));
  await new Gallery(a.page, world.folder).take(await operationScreens(a.device));
});

journey('screenshots of working offline', async ({ world }) => {
  const a = await world.site('A', { starter: true, sample: true });
  const b = await world.fresh('B');
  await new FirstRun(b.page).join(await a.device.invite(), 'Blaise Pascal', 'Laptop of Blaise');
  await expect(b.frame.chip).toHaveText('Up to date');
  await a.page.close();
  await a.device.kill();
  await expect(b.frame.chip).toHaveText(/^Offline/);
  await new Gallery(b.page, world.folder).take([
    { name: 'cut-off', show: showPath('/my-work') },
    { name: 'cut-off-sync', show: showPath('/sync') },
  ]);
});

for (const language of ['en', 'de'] as const) {
  journey(`screenshots of the manual: ${language}`, async ({ world }) => {
    const { device } = await world.fresh('A');
    await device.call('POST', `/setup/sample?language=${language}`);
    const { page } = await world.open(device, { locale: language === 'de' ? 'de-DE' : 'en-GB' });
    // The banners of the sample and of its major incident would be in every picture.
    await page.addInitScript(() => {
      const sheet = new CSSStyleSheet();
      sheet.replaceSync('main > [class*="outage"] { display: none }');
      document.adoptedStyleSheets = [sheet];
    });
    await page.reload();
    const newest = async (query: string) => {
      const { records } = await device.call<{ records: { id: string }[] }>('GET', `/records?limit=1&${query}`);
      const id = records[0]?.id;
      if (id === undefined) throw new Error(`the sample organisation has no record for ${query}`);
      return id;
    };
    const ticket = await newest('kind=incident&filter=status:on_hold');
    const paths = {
      'my-work': '/my-work',
      inbox: '/inbox',
      invites: '/administration/system?tab=invites',
      ticket: `/tickets/${ticket}`,
      tickets: '/tickets',
      'new-ticket': '/tickets/new',
      catalogue: '/catalogue',
      problem: `/problems/${await newest('kind=problem&filter=status:fixing')}`,
      knowledge: '/knowledge',
      change: `/changes/${await newest('kind=change&view=open')}`,
      'cab-meeting': `/meetings/${await newest('kind=meeting')}`,
      assets: '/assets',
      'dependency-map': `/impact/${await newest('kind=asset&q=lyo-rack-01')}`,
      stock: '/stock',
      contracts: '/contracts',
      job: `/jobs/${ticket}`,
      monitoring: '/monitoring',
      'major-incident': `/continuity/majors/${await newest('kind=major_incident')}`,
      continuity: '/continuity',
      reports: '/figures?board=management',
      'report-builder': '/figures/explore?figure=created&by=month,priority&period=12m&where=kind%3Dincident',
      governance: '/governance',
      privacy: '/governance/privacy',
      import: '/import',
      configuration: '/configuration',
      sync: '/sync',
      settings: '/settings',
    };
    const pictures = [
      ...Object.entries(paths).map(([name, path]) => ({ name, show: showPath(path) })),
      {
        name: 'restriction',
        show: showPath(paths.ticket, async (shown) => {
          await shown.getByRole('button', { name: /^(More actions|Weitere Aktionen)$/ }).click();
          await shown.getByRole('menuitem', { name: /^(Restrict record|Datensatz beschränken)$/ }).click();
          await shown.getByRole('dialog').getByRole('combobox').click();
          await shown.getByRole('option').first().click();
          await shown
            .getByRole('dialog')
            .getByText(/^(Members|Mitglieder):/)
            .waitFor();
        }),
      },
      {
        name: 'shortcuts',
        show: showPath('/tickets', async (shown) => {
          await shown.keyboard.press('?');
          await shown.getByRole('dialog').waitFor();
        }),
      },
    ];
    await new Gallery(page, world.folder).illustrate(language, pictures);
  });
}
